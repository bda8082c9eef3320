import { mkdtempSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../../src/common/errors.js';
import type { ContainerDetails } from '../../containers/containers.js';
import type { Engine } from '../../docker/api.js';
import { containerLog } from '../../docker/containers.js';
import type { TryResults } from '../../model/stack.js';
import { pollUntil } from '../../observe/clock.js';
import type { Copy } from '../compose/copy.js';
import type { LoadOrder } from '../compose/load-service.js';
import type { StackCompose } from '../compose/read.js';
import { copyFiles, listFiles } from './files.js';
import { KILLED } from './process.js';
import { resultsRedactor } from './redact-results.js';
import { type Verify, whyNotVerified } from './verify.js';

export const TRIAL_ORDER: LoadOrder = { durationS: 3, ratePerS: 20, workers: 2 };
/** The time that a load gets beyond its duration, to start and to end. */
const MARGIN_MS = 12_000;

interface Options {
  readonly engine: Engine;
  readonly signal: AbortSignal | undefined;
  readonly tryResults: TryResults | undefined;
  readonly verify: Verify | undefined;
}

/** Runs a stack's own load for a moment, on a copy that is ready. Returns whether it ended by itself. */
export async function tryOwnLoad(compose: StackCompose, copy: Copy, options: Options): Promise<boolean> {
  const { engine, signal, tryResults, verify } = options;
  const { path, description } = compose.stack;
  const load = description.load!;
  const id = copy.loadId!;
  const files = { engine, id, file: load.file };
  const mistake = async (problem: string) => {
    const lines = (await containerLog(engine, id)).trim().split('\n').slice(-5);
    const tail = lines.map((line) => line.replace(/^\S+/, ' ')).join('\n');
    return new UserError(
      `${path}: the load ${load.service} ${problem}${tail && `\nIts log ends with:\n${tail}`}`,
    );
  };
  const [oldFile] = await listFiles(files);
  if (oldFile)
    throw await mistake(
      `has the file ${oldFile} in ${load.file} before it has run. That would be read as a result: remove it, or narrow load.file`,
    );

  const stateOf = async () => (await engine.call<ContainerDetails>('GET', `/containers/${id}/json`)).State;
  const hasEnded = async () => {
    signal?.throwIfAborted();
    return !(await stateOf()).Running;
  };
  const { durationS } = TRIAL_ORDER;
  const startedAt = performance.now();
  await engine.call('POST', `/containers/${id}/start`);
  const endsByItself = await pollUntil(hasEnded, { everyMs: 100, forMs: 1000 * durationS + MARGIN_MS });
  const lastedS = (performance.now() - startedAt) / 1000;
  if (!endsByItself) await engine.call('POST', `/containers/${id}/stop`);
  const { ExitCode } = await stateOf();
  if (lastedS < durationS - 1)
    throw await mistake(
      `ended after ${lastedS.toFixed(1)} s with exit code ${ExitCode}: expected it to run for LOAD_DURATION_S, which was ${durationS} s. In a Compose file, write $$LOAD_DURATION_S`,
    );
  if (ExitCode === KILLED)
    throw await mistake(
      'was killed, so its file may lack rows: make it end after LOAD_DURATION_S seconds, or on its stop signal. A script must start the tool with exec',
    );

  const folder = mkdtempSync(join(copy.folder, 'results-'));
  await copyFiles(files, folder, resultsRedactor(compose.secrets));
  if (readdirSync(folder).length === 0)
    throw await mistake(
      `wrote nothing to ${load.file}, and ended with exit code ${ExitCode}: correct load.file, or the service's command. A tmpfs is gone when its container ends`,
    );
  await tryResults?.(folder, load).catch(async (error) => {
    if (!(error instanceof UserError)) throw error;
    throw await mistake(`wrote a file that cannot be used: ${error.message.replaceAll(`${folder}/`, '')}`);
  });
  // a mistake in `read` would otherwise be reported as a database that loses writes
  const problem = verify && whyNotVerified(await verify(folder));
  if (problem) throw await mistake(problem);
  return endsByItself ?? false;
}
