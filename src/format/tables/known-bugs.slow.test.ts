import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpClient } from '../../../test/helpers/data/made-up-client.js';
import { ingestInto } from '../../../test/helpers/data/made-up-dataset.js';
import { START_NS, temporaryFolder, writeCapture } from '../../../test/helpers/data/made-up-runs.js';
import { openDataset } from '../../open/dataset.js';
import { KNOWN_BUGS } from '../../vocabulary/known-bugs.js';
import { RELEASES } from '../../vocabulary/releases.js';
import { FINDINGS_TABLES } from './index.js';

/** Makes an operation read `result` from register 1. Operation 1 wrote 2 into it, and operation 11 wrote 12. */
const reads = (operation: number, result: string) => (attempts: string) =>
  attempts.replace(new RegExp(`^(${operation},.*,read),\\d,,null`, 'm'), `$1,1,,${result}`);

/** Adds a first attempt to an operation, which was refused with `error`. */
const isTold = (operation: number, error: string) => (attempts: string) =>
  attempts
    .replace(`\n${operation},1,`, `\n${operation},2,`)
    .replace(
      '#',
      `${operation},1,0,read,1,,,1010000000,1010000000,1011000000,fail,refused,${error},a:1,0\n#`,
    );

/** How the records of a client change if a bug shows, by the sign of the bug. All other signs are the last output of a node. */
const SHOWN: Record<string, (attempts: string) => string> = {
  'was told “no such table: ': isTold(50, 'no such table: register (1)'),
  ' was met after ': (attempts) => reads(12, '12')(reads(14, '2')(reads(16, '12')(attempts))),
  'no more rows available (7)': isTold(52, 'no more rows available (7)'),
};

function captureWith(signs: readonly string[], run: object) {
  const load = madeUpClient({ durationS: 1 });
  const attempts = signs.reduce(
    (text, sign) => SHOWN[sign]?.(text) ?? text,
    `${load.results!['attempts.csv']}`,
  );
  const exits = signs.filter((sign) => !(sign in SHOWN));
  return {
    run: { ...load.run, ...run },
    results: { ...load.results, 'attempts.csv': attempts },
    events: load.events + exits.map((said) => `${START_NS},node_exited,raft1,${said}\n`).join(''),
  };
}

test('a known bug is as expected if it shows in all runs of the affected releases, and in no other', async (context) => {
  const folder = temporaryFolder(context);
  const scenarios = new Set(KNOWN_BUGS.map(({ scenario }) => scenario));
  for (const scenario of scenarios)
    for (const release of RELEASES) {
      const there = KNOWN_BUGS.filter((bug) => bug.scenario === scenario && bug.releases.includes(release));
      const signs = there.map(({ symptom }) => symptom);
      const capture = captureWith(signs, { scenario, debian_release: release });
      writeCapture(join(folder, 'in', `${scenario}-${release}-t1`), capture);
    }
  await ingestInto(folder, join(folder, 'data'));
  const data = await openDataset(join(folder, 'data'));
  context.onTestFinished(() => data.close());
  const rows = await FINDINGS_TABLES['known-bugs'].rows(data);
  assert.deepEqual(
    rows.map((row) => [row.scenario, row['as expected'], row.found]),
    KNOWN_BUGS.map(({ scenario, releases }) => [
      `\`${scenario}\``,
      'yes',
      RELEASES.map((release) => `${release} ${Number(releases.includes(release))} of 1`).join(', '),
    ]),
  );
});
