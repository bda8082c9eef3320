import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { localEngine } from '../../../../collect/docker/api.js';
import { buildImage, imageName } from '../../../../collect/image/build.js';
import { packagePath } from '../../../../src/common/paths.js';
import { say } from '../../../../src/common/say.js';
import { dateCheckOverrides, debianMirror } from '../../../../src/setup/base-image.js';
import { thisHost } from '../../../../src/setup/host.js';
import { DEFAULT_RELEASE } from '../../../../src/vocabulary/releases.js';

const SCRIPTS = packagePath('test/helpers/machines/guest');
const PACKAGES = [
  'linux-image-amd64 initramfs-tools zstd kmod udev e2fsprogs linux-sysctl-defaults',
  'systemd-sysv libpam-systemd dbus dbus-user-session apparmor nftables iproute2 procps openssh-server',
  'docker.io docker-cli docker-compose nodejs',
].join(' ');
const TOOLKIT_FILES = [
  'package.json',
  'dist',
  'collect',
  'node_modules',
  'docs',
  'data/README.md',
  'data/published-2022.csv',
  'data/recomputed-2022.csv',
];
const IMAGE_TARGETS = ['client', 'network-tools'] as const;

/** The options of unshare with which no mount and no process of a command outlives it. */
const CONTAINED = ['--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];

const run = execa({ env: { PATH: thisHost().path } });

/** Installs Debian trixie in `folder`/root. Its user may log in with `folder`/key. Needs root. */
export async function installSystem(folder: string): Promise<void> {
  const host = thisHost();
  const mirror = await debianMirror(host);
  await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(folder, 'key')]);
  const args = [
    '--variant=apt',
    `--include=${PACKAGES}`,
    '--dpkgopt=force-unsafe-io',
    ...(await dateCheckOverrides(host)).map((setting) => `--aptopt=${setting}`),
    '--customize-hook=chroot "$1" sh < "$SCRIPT"',
    'trixie',
    join(folder, 'root'),
    ...(mirror ? [mirror] : []),
  ];
  const env = {
    KEY: readFileSync(join(folder, 'key.pub'), 'utf8'),
    SCRIPT: join(SCRIPTS, 'configure.sh'),
    INITRD: 'No', // the kernel's package would make one with all drivers
  };
  await run('unshare', [...CONTAINED, 'mmdebstrap', ...args], { env });
}

/** Makes `folder`/disk of that system, this build, its images and the scenarios, because the guest can download nothing. Also makes `folder`/swap. */
export async function makeDisks(folder: string): Promise<void> {
  const root = join(folder, 'root');
  for (const target of IMAGE_TARGETS) await buildImage(localEngine(), target, DEFAULT_RELEASE, say);
  const images = IMAGE_TARGETS.map((target) => imageName(target, DEFAULT_RELEASE));
  const load = ['bash', join(SCRIPTS, 'load-images.sh'), join(root, 'var/lib/docker')];
  await run('docker', ['save', `debian:${DEFAULT_RELEASE}-slim`, ...images], {
    buffer: { stdout: false },
  }).pipe(run('unshare', [...CONTAINED, '--net', ...load]));

  const home = join(root, 'home/user');
  const toolkit = join(home, 'toolkit');
  mkdirSync(toolkit, { recursive: true });
  await run('cp', ['-a', '--parents', ...TOOLKIT_FILES, toolkit], { cwd: packagePath() });
  for (const file of ['nodes.yml', 'disks.yml', 'small.yml']) cpSync(join(SCRIPTS, file), join(home, file));
  await run('chown', ['-R', '1000:1000', home]);

  await run('mkfs.ext4', ['-qF', '-E', 'lazy_itable_init=0', '-d', root, join(folder, 'disk'), '16G']);
  await run('truncate', ['--size=1G', join(folder, 'swap')]);
  await run('mkswap', [join(folder, 'swap')]);
}
