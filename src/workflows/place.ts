import { existsSync } from 'node:fs';
import { mkdir, readFile, rename, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { UserError } from '../common/errors.js';
import { writeFileWhole } from '../common/files.js';
import { takeLock } from '../common/lock.js';
import { say } from '../common/say.js';
import { restoreIfHidden } from '../dataset/backup.js';

/** Where a workflow keeps one measurement. */
export interface Place {
  /** What messages call the place. */
  readonly name: string;
  /** The files and folders of the measurement. */
  readonly results: readonly string[];
  /** The file that tells what is measured there, and whether that has finished. */
  readonly record: string;
  /** The folder that gets a subfolder for each earlier measurement. */
  readonly earlier: string;
}

export interface ClaimOptions {
  /** What is measured, and how. Only the same request continues a measurement. */
  readonly request?: object;
  /** Which measurement of the same request is continued. One that has finished needs no more runs. Default: a stopped one. */
  readonly continues?: 'stopped' | 'stopped or finished' | 'none';
  /** Whether results without a record count as this command's own. Default: false, so they are somebody else's. */
  readonly mayLackRecord?: boolean;
}

export interface Claim extends Disposable {
  readonly isContinued: boolean;
  /** Moves aside a measurement that is not continued. Call it after the last check, so that a refusal changes nothing. */
  makeRoom(): Promise<void>;
  finish(): Promise<void>;
}

interface State {
  request: object;
  started_at: string;
  finished: boolean;
}

/** Locks a place, and decides whether the measurement in it is continued. */
export async function claimPlace(place: Place, options: ClaimOptions): Promise<Claim> {
  const { request = {}, continues = 'stopped', mayLackRecord = false } = options;
  const busyError = (pid: number) =>
    new UserError(
      `another command (process ${pid}) is measuring into ${place.name}: wait for it, or choose another --out`,
    );
  const unlock = takeLock(`${place.record}.lock`, busyError);
  const save = (state: State) => writeFileWhole(place.record, `${JSON.stringify(state, null, 2)}\n`);
  try {
    for (const path of place.results) restoreIfHidden(path);
    const fresh: State = { request, started_at: new Date().toISOString(), finished: false };
    const earlier = await readState(
      place,
      mayLackRecord ? { ...fresh, finished: continues !== 'stopped or finished' } : undefined,
    );
    const isSame = JSON.stringify(earlier?.request) === JSON.stringify(request);
    // a kill may have left a measurement half moved. The rest then follows, because half of it cannot be continued
    const isWhole = earlier !== undefined && !existsSync(earlierFolder(place, earlier));
    const isWanted = continues === 'stopped' ? !earlier?.finished : continues !== 'none';
    const continued = isSame && isWhole && isWanted ? earlier : undefined;
    if (continued && !continued.finished)
      say(`continuing the measurement that began at ${continued.started_at}`);
    const state = continued ?? fresh;
    let inTheWay = continued ? undefined : earlier;
    // even a refused command may leave logs, which the next must know for its own
    if (!inTheWay) await save(state);
    return {
      isContinued: continued !== undefined,
      async makeRoom() {
        if (!inTheWay) return;
        await setAside(place, inTheWay, isSame);
        inTheWay = undefined;
        await save(state);
      },
      finish: () => save({ ...state, finished: true }),
      [Symbol.dispose]: unlock,
    };
  } catch (error) {
    unlock();
    throw error;
  }
}

/** Returns undefined if the place has no measurement. Refuses a place in which results would replace somebody else's files. */
async function readState({ record, results }: Place, unrecorded?: State): Promise<State | undefined> {
  const state = parseState(existsSync(record) ? await readFile(record, 'utf8') : undefined);
  const found = [record, ...results].find((path) => existsSync(path));
  if (state || found === undefined) return state;
  if (unrecorded && found !== record)
    return { ...unrecorded, started_at: (await stat(found)).mtime.toISOString() };
  throw new UserError(`${found} exists, and is not from this command: choose another --out`);
}

function parseState(text = 'null'): State | undefined {
  try {
    const state = JSON.parse(text);
    return /^[\d:.TZ-]{24}$/.test(state.started_at) ? state : undefined;
  } catch {
    return undefined;
  }
}

function earlierFolder(place: Place, { started_at }: State): string {
  // GitHub refuses an artifact with a colon in a path
  return join(place.earlier, started_at.replaceAll(':', '-'));
}

async function setAside(place: Place, state: State, isSameRequest: boolean): Promise<void> {
  const paths = place.results.filter((path) => existsSync(path));
  if (paths.length === 0) return;
  const target = earlierFolder(place, state);
  await mkdir(target, { recursive: true });
  for (const path of paths) await rename(path, join(target, basename(path)));
  say(
    state.finished || isSameRequest
      ? `measuring anew; the earlier results are now in ${target}`
      : `measuring anew, because the files or options have changed; the stopped measurement is now in ${target}`,
  );
}
