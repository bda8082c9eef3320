// A store of one node that appends each write to one of four files, and reads them at its start. README.md lists its defects.
import { existsSync, fsyncSync, mkdirSync, openSync, readFileSync, writeFileSync, writeSync } from 'node:fs';
import { createServer } from 'node:http';

const [defect = ''] = process.argv.slice(2);
const FOLDERS = ['/data', '/wal', '/mounted', defect === 'file-in-root' ? '/' : '/var/lib/store'];
const LOCK = '/data/lock';
const SYNCED_WRITES = 60;

if (defect === 'stale-lock') {
  if (existsSync(LOCK)) process.exit(1);
  writeFileSync(LOCK, '');
}
process.on('SIGTERM', () => process.exit(0));

/** @type {Map<string, string>} */
const values = new Map();
const files = FOLDERS.map((folder) => {
  mkdirSync(folder, { recursive: true });
  const file = openSync(`${folder}/log`, 'a');
  for (const [, key = '', value = ''] of readFileSync(`${folder}/log`, 'latin1').matchAll(/(\w+) (\w+)\n/g))
    values.set(key, value);
  return file;
});
console.log('started');

let writes = 0;
/** @param {string} key @param {string} value */
function write(key, value) {
  // a key stays in one file, so that its last value is read last
  const file = files[key.charCodeAt(key.length - 1) % files.length] ?? 0;
  writeSync(file, `${key} ${value}\n`);
  values.set(key, value);
  const isSynced = defect !== 'stops-syncing' || ++writes <= SYNCED_WRITES;
  if (isSynced) fsyncSync(file);
  console.log(`acknowledged ${key}${isSynced ? '' : ' without a sync'}`);
}

createServer((request, response) => {
  const [, key = '', value] = String(request.url).split('/');
  if (value !== undefined) write(key, value);
  response.end(values.get(key));
}).listen(80);
