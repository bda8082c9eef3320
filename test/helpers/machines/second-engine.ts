import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { packagePath } from '../../../src/common/paths.js';
import { debianMirror } from '../../../src/setup/base-image.js';
import { thisHost } from '../../../src/setup/host.js';
import type { Cleanup } from '../data/made-up-runs.js';

const SCRIPT = packagePath('test/helpers/machines/second-engine.sh');

/**
 * Starts Docker 28 or later in a network of its own, and returns the path of its socket. Needs root.
 * @param images are copied from this machine's engine, because the new one can download nothing
 */
export async function startSecondEngine(context: Cleanup, images: readonly string[]): Promise<string> {
  const host = thisHost();
  const mirror = await debianMirror(host);
  if (!mirror) throw new Error('apt has no Debian mirror to get Docker from: run apt-get update on Debian');
  const folder = mkdtempSync(join(tmpdir(), 'engine-'));
  const runScript = async (action: string, ...args: string[]) => {
    await execa('sh', [SCRIPT, action, folder, ...args], { env: { PATH: host.path } });
  };
  context.onTestFinished(() => runScript('down'));
  await runScript('download', mirror);
  await runScript('up');
  const socket = join(folder, 'docker.sock');
  const archive = execa('docker', ['save', ...images], { buffer: { stdout: false } });
  await archive.pipe('docker', ['-H', `unix://${socket}`, 'load']);
  return socket;
}
