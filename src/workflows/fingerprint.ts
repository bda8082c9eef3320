import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { StackFile } from '../../collect/model/stack.js';
import { planMounts } from '../../collect/stacks/compose/mounts.js';
import { readCompose } from '../../collect/stacks/compose/read.js';
import { fingerprintOf } from '../../collect/stacks/describe.js';
import { bundleDriver } from '../../collect/stacks/driver.js';
import { setUpCampaign } from '../setup/setup.js';
import { DEFAULT_RELEASE } from '../vocabulary/releases.js';

/** Returns the fingerprint of each stack. Compose reads their files, so it is installed first. */
export async function setupFingerprints(
  stacks: Readonly<Record<string, StackFile>>,
): Promise<Record<string, string>> {
  const sorted = Object.entries(stacks).sort(([a], [b]) => (a < b ? -1 : 1));
  if (sorted.some(([, { description }]) => !description.cluster))
    await setUpCampaign({
      runtime: 'compose',
      releases: [DEFAULT_RELEASE],
      workloads: new Set(['registers']),
      hasStacks: true,
    });
  const fingerprints: Record<string, string> = {};
  for (const [system, stack] of sorted) fingerprints[system] = await setupFingerprintOf(stack);
  return fingerprints;
}

/**
 * Returns a digest of what people change between two measurements: the TypeScript, the version of the client, the Compose file with its
 * variables, mounted files and Dockerfiles.
 */
export async function setupFingerprintOf(stack: StackFile): Promise<string> {
  const { clientVersion } = await bundleDriver(stack);
  if (stack.description.cluster) return `${await fingerprintOf(stack)} ${clientVersion}`;
  const { config } = await readCompose(stack);
  const dockerfiles = Object.values(config.services).flatMap(({ build }) =>
    build ? resolve(build.context, String(build['dockerfile'] ?? 'Dockerfile')) : [],
  );
  const hash = createHash('sha256').update(
    JSON.stringify([await fingerprintOf(stack), clientVersion, config]),
  );
  for (const path of [...planMounts(config, stack.description).entries, ...dockerfiles]) {
    // a folder, a URL and a key that only its service may read have no content here
    hash.update(path).update(await readFile(path).catch(() => ''));
  }
  return hash.digest('hex').slice(0, 16);
}
