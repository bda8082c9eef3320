import { execa } from 'execa';
import { UserError, unknownName } from '../common/errors.js';
import { interruptible } from '../common/interrupt.js';
import { indent } from '../common/say.js';
import { RELEASES } from '../vocabulary/releases.js';
import { aptInstall, aptUpdate, execaOptionsFor, queryDocker, run, tail } from './command.js';
import { dockerEngine } from './docker.js';
import { canInstall, type Host, which } from './host.js';
import type { Requirement } from './satisfy.js';

/** If `docker pull` prints nothing for this long, the registry counts as unreachable. */
const FIRST_OUTPUT_TIMEOUT_MS = 20_000;

/** The image `debian:<release>-slim`, which the image of the nodes is based on. */
export function baseImage(release: string): Requirement {
  if (!(RELEASES as readonly string[]).includes(release)) {
    throw unknownName('Debian release', release, RELEASES);
  }
  const image = `debian:${release}-slim`;
  return {
    name: `Base image ${image}`,
    needs: dockerEngine,
    check: async (host) => {
      const result = await queryDocker(host, 'image', 'inspect', '--format', '{{.Id}}', image);
      return result.failed ? null : result.stdout.replace('sha256:', '').slice(0, 12);
    },
    packages: async () => [],
    fixOrExplain: async (host, say) => {
      say(`pulling ${image} …`);
      const pullError = await pull(host, image);
      if (pullError === null) return undefined;
      if (host.platform !== 'linux')
        return `docker pull ${image} failed: ${pullError}\nfix this problem, and repeat the command`;
      if (!host.isRoot || !(which(host, 'mmdebstrap') || canInstall(host)))
        return `docker pull ${image} failed: ${pullError}
fix this problem, or avoid the registry: install mmdebstrap, and repeat the command as root`;
      say(`making ${image} with mmdebstrap (half a minute), because it cannot be pulled: ${pullError}`);
      await makeBaseImage(host, release, image);
      return undefined;
    },
  };
}

/** Pulls an image. Returns the reason if that failed, otherwise null. */
async function pull(host: Host, image: string): Promise<string | null> {
  const controller = new AbortController();
  const subprocess = execa('docker', ['pull', image], {
    ...execaOptionsFor(host),
    cancelSignal: controller.signal,
    timeout: 15 * 60_000,
    reject: false,
  });
  const timer = setTimeout(() => controller.abort(), FIRST_OUTPUT_TIMEOUT_MS);
  subprocess.stdout.once('data', () => clearTimeout(timer));
  const result = await subprocess;
  clearTimeout(timer);
  if (!result.failed) return null;
  if (result.isCanceled) return `no answer from the registry within ${FIRST_OUTPUT_TIMEOUT_MS / 1000} s`;
  return tail(result.stderr).split('\n').at(-1) || result.shortMessage || 'no reason given';
}

/** Settings that keep an image small, as in Debian's own images: apt stores no binary caches and downloads no translations. */
const APT_NO_CACHES = ['Dir::Cache::pkgcache ""', 'Dir::Cache::srcpkgcache ""', 'Acquire::Languages "none"'];
/**
 * Makes apt delete .deb files after it has installed them. A hook writes this setting into the finished image. As an `--aptopt`, it would
 * also apply to the host's apt, which installs the image's packages, and would delete the host's own .deb files.
 */
const APT_DELETE_DEBS = 'DPkg::Post-Invoke { "rm -f /var/cache/apt/archives/*.deb"; };';

/** Makes a minimal Debian with mmdebstrap from this machine's mirror, and imports it into Docker. Needs root. */
async function makeBaseImage(host: Host, release: string, image: string): Promise<void> {
  if (!which(host, 'mmdebstrap')) {
    await aptUpdate(host);
    await aptInstall(host, ['mmdebstrap', 'debian-archive-keyring']);
  }
  const mirror = await debianMirror(host);
  const args = [
    '--variant=minbase',
    // lets dpkg skip fsync, because an interrupted build starts from the beginning anyway
    '--dpkgopt=force-unsafe-io',
    // keeps the package lists, because the images of the nodes are based on this image and install more packages
    '--skip=cleanup/apt/lists',
    ...[...APT_NO_CACHES, ...(await dateCheckOverrides(host))].map((setting) => `--aptopt=${setting}`),
    ...(mirror?.startsWith('https:') ? ['--include=ca-certificates'] : []),
    '--customize-hook=echo "$APT_DELETE_DEBS" > "$1/etc/apt/apt.conf.d/no-packages"',
    release,
    '-',
    ...(mirror ? [mirror] : []),
  ];
  const message = `minbase of ${release} from ${mirror ?? 'the default mirror'}`;
  const { env, stdin } = execaOptionsFor(host);
  const result = await interruptible((cancelSignal) =>
    execa('mmdebstrap', args, {
      // avoid /tmp, which can be in memory or forbid device files
      env: { ...env, APT_DELETE_DEBS, TMPDIR: '/var/tmp' },
      stdin,
      cancelSignal,
      buffer: { stdout: false },
      reject: false,
    }).pipe('docker', ['import', '--change', 'CMD ["bash"]', '--message', message, '-', image], {
      env,
      cancelSignal,
      reject: false,
    }),
  );
  const results = [...result.pipedFrom, result];
  if (results.some(({ failed }) => failed)) {
    // remove the image that docker may have made from an empty stream
    await execa('docker', ['rmi', image], { ...execaOptionsFor(host), reject: false });
    const errorOutput = results.map(({ stderr }) => stderr).join('\n');
    throw new UserError(`${image} could not be made:\n${indent(tail(errorOutput))}`);
  }
}

/** Returns the Debian mirror that this machine's apt uses; undefined if there is none, so that mmdebstrap chooses one. */
export async function debianMirror(host: Host): Promise<string | undefined> {
  if (!which(host, 'apt-get')) return undefined;
  const format = ['--format', '$(REPO_URI)'];
  const output = await run(host, 'apt-get', ['indextargets', ...format, 'Origin: Debian', 'Label: Debian']);
  const mirrors = output.split('\n').filter((uri) => /^https?:/.test(uri));
  return mirrors[0]?.replace(/\/+$/, '');
}

/** Returns this machine's apt settings that turn off the date checks of package lists. They are needed if its mirror is a snapshot. */
export async function dateCheckOverrides(host: Host): Promise<string[]> {
  if (!which(host, 'apt-config')) return [];
  const settings = await run(host, 'apt-config', ['dump']);
  return settings.split('\n').filter((line) => /^Acquire::Check-(Valid-Until|Date) /.test(line));
}
