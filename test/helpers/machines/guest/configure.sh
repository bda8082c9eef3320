#!/bin/sh
# Makes a new Debian into the guest's system. mmdebstrap runs this inside it, with the public key of ssh in $KEY.
set -eu
[ -n "${MMDEBSTRAP_HOOK:-}" ] || { echo "only mmdebstrap may start this" >&2; exit 1; }

useradd --create-home --uid 1000 --groups docker user
mkdir /home/user/.ssh
echo "$KEY" > /home/user/.ssh/authorized_keys

echo guest > /etc/hostname
echo '127.0.0.1 localhost guest' > /etc/hosts
: > /etc/resolv.conf
printf '/dev/vda / ext4 defaults 0 0\n/dev/vdb none swap sw 0 0\n' > /etc/fstab
printf '[Match]\nName=en*\n[Network]\nAddress=10.0.2.15/24\n' > /etc/systemd/network/ssh.network
systemctl enable systemd-networkd
systemctl mask systemd-networkd-wait-online.service apt-daily.timer apt-daily-upgrade.timer fstrim.timer e2scrub_all.timer

# To compile the profiles of a hundred desktop programs would take long at each boot. Docker makes its own profile
find /etc/apparmor.d -maxdepth 1 -type f ! -name runc ! -name unprivileged_userns -delete

printf 'MODULES=list\nRESUME=none\n' > /etc/initramfs-tools/conf.d/small
printf '%s\n' virtio_pci virtio_blk ext4 crc32c_generic > /etc/initramfs-tools/modules
mkinitramfs -o /boot/initrd "$(ls /lib/modules)"
mv /boot/vmlinuz-* /boot/kernel
