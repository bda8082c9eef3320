import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { type Host, which } from './host.js';
import type { Requirement } from './satisfy.js';

/**
 * Defines a requirement for commands and files. `otherAdvice` says how to get them on a system without apt.
 * `packages` maps each command or absolute path to its Debian package, as in `{ ssh: 'openssh-client' }`.
 */
export function programs(name: string, packages: Record<string, string>, otherAdvice: string): Requirement {
  const names = Object.keys(packages);
  const isInstalled = (host: Host, one: string) => (isAbsolute(one) ? existsSync(one) : which(host, one));
  const missing = (host: Host) => names.filter((one) => !isInstalled(host, one));
  const missingPackages = (host: Host) => [...new Set(missing(host).map((one) => packages[one]!))];
  return {
    name,
    check: async (host) =>
      missing(host).length > 0 ? null : names.filter((one) => !isAbsolute(one)).join(', '),
    packages: async (host) => missingPackages(host),
    fixOrExplain: async (host) => {
      const advice = host.isDebian ? `sudo apt-get install ${missingPackages(host).join(' ')}` : otherAdvice;
      return `not found: ${missing(host).join(', ')}\n${advice}`;
    },
  };
}

/** dqlite's benchmark and shell, for clusters that run without Docker. */
export const dqlite = programs(
  'dqlite',
  { 'dqlite-benchmark': 'go-dqlite', dqlite: 'go-dqlite' },
  'build https://github.com/canonical/go-dqlite and put dqlite and dqlite-benchmark on the PATH',
);

const GO_SOURCES = '/usr/share/gocode/src/github.com';

/** What the client and the 2022 benchmark are built from, for clusters that run without Docker. */
export const benchmarkSource = programs(
  'Source of the client and the benchmark',
  {
    go: 'golang-go',
    gcc: 'gcc',
    '/usr/include/stdlib.h': 'libc6-dev',
    '/usr/include/dqlite.h': 'libdqlite-dev',
    '/usr/include/sqlite3.h': 'libsqlite3-dev',
    [`${GO_SOURCES}/canonical/go-dqlite`]: 'golang-github-canonical-go-dqlite-dev',
    [`${GO_SOURCES}/pkg/errors`]: 'golang-github-pkg-errors-dev',
    [`${GO_SOURCES}/spf13/cobra`]: 'golang-github-spf13-cobra-dev',
  },
  'use Debian or Ubuntu, or choose scenarios with the workload kvreadwrite',
);

export const ssh = programs('ssh', { ssh: 'openssh-client' }, 'install openssh');

/** For tests that simulate hosts in network namespaces. */
export const testHostTools = programs(
  'Tools for test hosts',
  { ssh: 'openssh-client', sshd: 'openssh-server', ip: 'iproute2', iptables: 'iptables', pgrep: 'procps' },
  'install openssh, iproute2, iptables and procps',
);

/** For tests of campaigns on several machines. The tests simulate all of the machines on this one. */
export const multiMachineTools = programs(
  'GNU parallel, Slurm',
  {
    rsync: 'rsync',
    parallel: 'parallel',
    sbatch: 'slurm-client',
    slurmctld: 'slurmctld',
    slurmd: 'slurmd',
    munged: 'munge',
  },
  'install rsync, parallel, slurm and munge',
);

/** For a test that runs the collector in an emulated machine. */
export const emulator = programs(
  'qemu, mmdebstrap',
  {
    'qemu-system-x86_64': 'qemu-system-x86',
    mmdebstrap: 'mmdebstrap',
    '/usr/share/keyrings/debian-archive-keyring.gpg': 'debian-archive-keyring',
    'mkfs.ext4': 'e2fsprogs',
  },
  'install qemu, mmdebstrap, Debian’s keyring and e2fsprogs',
);

/** For a test that puts the figures and their captions into a PDF. */
export const latex = programs(
  'LaTeX',
  {
    pdflatex: 'texlive-latex-base',
    '/usr/share/texlive/texmf-dist/tex/latex/booktabs/booktabs.sty': 'texlive-latex-recommended',
  },
  'install TeX Live',
);
