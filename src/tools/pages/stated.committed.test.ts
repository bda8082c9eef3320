import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { claims } from '../../results/derived/claims.js';
import {
  closeCommitted,
  countRuns,
  countRunsReadingNewLeader,
  downtimeRange,
  IS_CONFIRMED_AND_CHECKED,
  medianWriteMs,
  openCommitted,
  ratesDuringFault,
  recoveryRange,
} from '../testing/committed-datasets.js';
import { passagesOf, testNumbersOnPage } from '../testing/pages.js';
import { MINUTES } from '../testing/run.js';

// Compares the numbers in README.md with the data.

afterAll(closeCommitted);

const LONG = "scenario IN ('silent-loss-leader-long', 'cut-off-long')";
const SLOW = "fault = 'network-delay' AND severity = 5 AND target_role = 'leader'";

testNumbersOnPage('README.md', passagesOf('README.md', 'What it found'), {
  'docs/dqlite.md': async () => [
    await downtimeRange('leader-lost', "scenario = 'killed'"),
    await downtimeRange('leader-lost', "scenario = 'cut-off'"),
    '10 s',
    (await recoveryRange('silent-loss', 'downtime_s / 60', LONG)).replace(' s', ' minutes'),
    '0.3 s',
    await countRuns('leader-lost', "scenario = 'handed-over' AND first_write_s < 0.3"),
    await countRuns('leader-lost', "scenario = 'handed-over'"),
  ],
  'data/sweeps/README.md': async () => [
    '5 ms',
    `${Math.round(await medianWriteMs('sweeps', SLOW))} ms`,
    (await ratesDuringFault('sweeps', `${SLOW} AND kind = 'write'`)).served,
  ],
  'data/verdicts/README.md': async () => [
    await countRunsReadingNewLeader(),
    await countRuns('verdicts', `${IS_CONFIRMED_AND_CHECKED} AND consistency = 'invalid'`),
    (await countRuns('verdicts', IS_CONFIRMED_AND_CHECKED)).toLocaleString('en-US'),
  ],
  'data/reference/README.md': async () => {
    const all = await claims(await openCommitted('reference'));
    return [all.filter(({ verdict }) => verdict === 'holds').length, all.length];
  },
});

test('README.md: how long the tests take', () => {
  assert.match(readFileSync(packagePath('README.md'), 'utf8'), new RegExp(`npm test +# ${MINUTES} minutes`));
});
