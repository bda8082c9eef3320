import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { discoverRuns } from '../ingest.js';

/** @param table its lines, between spaces */
async function notesOn(context: TestContext, table: string): Promise<string> {
  const paths = [join(writeFiles(context, { 'a.csv': table.replaceAll(' ', '\n') }), 'a.csv')];
  const { notes } = await discoverRuns({ paths });
  return notes.map(({ note }) => note).join('\n');
}

test('unnumbered trials that differ more than threefold may be a curve', async (context) => {
  const notes = await notesOn(context, 'database,throughput A,100 A,110 B,100 B,250 B,301');
  assert.match(notes, /the 3 trials of “B, baseline” range from 100 to 301 requests\/s\. They are averaged/);
  assert.match(notes, /--columns workers=NAME or rate=NAME\. If not, number them/);
});

test.for([
  ['differ threefold', 'fault,throughput none,100 none,300'],
  ['are numbered', 'trial,throughput 1,100 2,900'],
  ['have a load', 'workers,throughput 1,100 8,900'],
  ['have different levels', 'fault,severity,throughput delay,1,900 delay,50,100'],
  ['are reads and writes', 'kind,throughput read,900 write,100'],
  ['include one that served nothing', 'fault,throughput crash,0 crash,900 crash,910'],
] as const)('there is no note on rows that %s', async ([, table], context) => {
  assert.doesNotMatch(await notesOn(context, table), /load curve/);
});
