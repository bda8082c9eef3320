import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { freePorts } from '../../../../collect/runtimes/parts/free-ports.js';

const MAX_BOOT_MS = 30 * 60_000;
const KERNEL_OPTIONS = [
  'root=/dev/vda rw console=ttyS0 quiet',
  // these only save time
  'mitigations=off tsc=reliable norandmaps init_on_alloc=0 nowatchdog cryptomgr.notests systemd.ssh_auto=no',
].join(' ');

/** Boots the disks in `folder` (see disk.ts) under software emulation, and waits for its Docker. The guest runs until `stop` is called. */
export async function startGuest(folder: string) {
  const [port] = await freePorts('127.0.0.1', 1);
  const options = [
    '-accel tcg,tb-size=1024 -cpu Nehalem -m 3000 -nodefaults -display none -serial file:console.log',
    // The guest's clock counts instructions, 500 million a second, so a busy host causes no time-out in it. This allows only one core
    '-icount shift=1',
    '-kernel root/boot/kernel -initrd root/boot/initrd -device virtio-rng-pci',
    ...['disk', 'swap'].map((file) => `-drive file=${file},format=raw,if=virtio,cache=unsafe`),
    // `restrict` lets no packet out, not even to the host
    `-netdev user,id=net,restrict=on,ipv6=off,hostfwd=tcp:127.0.0.1:${port}-:22`,
    '-device virtio-net-pci,netdev=net,romfile=',
  ];
  const qemu = execa('qemu-system-x86_64', [...options.join(' ').split(' '), '-append', KERNEL_OPTIONS], {
    cwd: folder,
    stdin: 'ignore',
    reject: false,
  });
  const stop = async () => {
    qemu.kill();
    await qemu;
  };

  const login = [
    `-F /dev/null -i key -p ${port} -o IdentitiesOnly=yes -o BatchMode=yes -o ConnectTimeout=60 -o LogLevel=ERROR`,
    '-o StrictHostKeyChecking=accept-new -o UserKnownHostsFile=known_hosts user@127.0.0.1',
  ].join(' ');
  /** Runs a line of shell as a user who is in the group docker, and has no other right. */
  const run = (line: string) => execa('ssh', [...login.split(' '), line], { cwd: folder, stdin: 'ignore' });

  const deadline = Date.now() + MAX_BOOT_MS;
  while (!(await run('docker version').catch(() => null))) {
    if (qemu.nodeChildProcess.exitCode !== null) throw new Error(`qemu has ended: ${(await qemu).stderr}`);
    if (Date.now() > deadline) {
      await stop();
      throw new Error(
        `the guest's Docker does not answer:\n${readFileSync(join(folder, 'console.log'), 'utf8')}`,
      );
    }
    await sleep(5000);
  }
  return { run, stop };
}
