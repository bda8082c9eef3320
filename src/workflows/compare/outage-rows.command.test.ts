import assert from 'node:assert/strict';
import { test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { runCli } from '../../../test/helpers/run-cli.js';

/** Five trials of 30 s, in which all requests fail for `outageS` from 10 s on. */
function log(latencyMs: number, outageS: number): string {
  const rows = [1, 2, 3, 4, 5].flatMap((trial) =>
    Array.from({ length: 600 }, (_, i) => {
      const dueS = i / 20;
      const outcome = dueS >= 10 && dueS < 10 + outageS ? 'fail' : 'ok';
      return `${trial},${dueS},${latencyMs * (1 + trial / 100)},${outcome},write\n`;
    }),
  );
  return `trial,due_s,latency_ms,outcome,kind\n${rows.join('')}`;
}

test.for([
  { role: 'leader', factor: 2, outageS: 3, verdict: 'worse', exitCode: 1 },
  { role: 'leader', factor: 2, outageS: 8, verdict: 'see outage', exitCode: 0 },
  { role: 'leader', factor: 10, outageS: 8, verdict: 'worse', exitCode: 1 },
  { role: 'follower', factor: 2, outageS: 8, verdict: 'worse', exitCode: 1 },
])(
  'requests that take $factor times as long around a $role crash with an outage of $outageS s: $verdict',
  async ({ role, factor, outageS, verdict, exitCode }, context) => {
    const cwd = writeFiles(context, { 'a.csv': log(5, outageS), 'b.csv': log(5 * factor, outageS) });
    const fault = ['--fault', 'crash', '--role', role, '--inject-at', '10'];
    const compared = await runCli(['compare', 'a.csv', 'b.csv', ...fault, '--fail-if-worse'], { cwd });
    assert.match(compared.stdout, new RegExp(`writes .* ${verdict}`));
    assert.equal(compared.exitCode, exitCode, compared.all);
  },
);
