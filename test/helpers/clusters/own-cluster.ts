import { randomBytes } from 'node:crypto';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { packagePath } from '../../../src/common/paths.js';
import { readIfThere } from '../../../src/common/read-if-there.js';
import { temporaryFolder, writeOutputFiles } from '../data/made-up-runs.js';
import { runInstalled } from '../installed.js';

/** The database is a folder with a file for each key. While the file `down` exists, it refuses all requests. */
const STORE = `
import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
const note = (call) => appendFileSync('calls', call + '\\n');
note('loaded');
const stop = (error = 'the store is down') => (note('inject'), writeFileSync('down', error));
const start = () => (note('lift'), rmSync('down', { force: true }));
const isDown = () => existsSync('down');
const expectUp = () => { if (isDown()) throw new Error(readFileSync('down', 'utf8')); };
const keys = () => readdirSync('keys');
const remove = (key) => rmSync('keys/' + key);
const write = async (key, value) => (expectUp(), writeFileSync('keys/' + key, value));
const read = async (key) => (expectUp(), existsSync('keys/' + key) ? readFileSync('keys/' + key, 'utf8') : null);
const removeKeys = async (prefix) => keys().filter((key) => key.startsWith(prefix)).forEach(remove);
const store = { cluster: 'staging', recoversWithinS: 1, readyWithinS: 30, connect: async () => ({ read, write }) };`;

/** Makes the folder of a user whose `db.ts` has these fields. They may call the functions of {@link STORE}. */
export function ownCluster(context: Parameters<typeof temporaryFolder>[0], fields: string) {
  const folder = temporaryFolder(context);
  mkdirSync(join(folder, 'keys'));
  const setFields = (text: string) =>
    writeOutputFiles(folder, { 'db.ts': `${STORE}\nexport default { ...store, ${text} };` });
  setFields(fields);
  const env: Record<string, string> = { XDG_STATE_HOME: join(folder, 'state'), GITHUB_STEP_SUMMARY: '' };
  const command = [process.execPath, packagePath('dist/src/cli/main.js')];
  const read = (name: string) => readIfThere(join(folder, name));
  const name = `test-${randomBytes(4).toString('hex')}`;
  return {
    folder,
    env,
    setFields,
    read,
    /** Starts a command. Its arguments are separated by blanks. */
    run: (line: string) =>
      runInstalled({ folder, command, env }, ...line.replace(/^failover/, `$& --name ${name}`).split(' ')),
    keys: () => readdirSync(join(folder, 'keys')),
    /** The calls of `inject` and `lift`. */
    calls: () => read('calls')?.match(/inject|lift/g) ?? [],
    journal: () => JSON.parse(read('state/dqlite-reliability/staging.json') ?? 'null'),
  };
}

export async function until(isSo: () => unknown, timeoutMs = 60_000): Promise<void> {
  for (const start = Date.now(); !isSo(); await sleep(20))
    if (Date.now() - start > timeoutMs) throw new Error(`expected within ${timeoutMs} ms: ${isSo}`);
}
