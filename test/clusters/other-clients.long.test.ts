import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { withDataset } from '../../src/open/dataset.js';
import { impactByRun } from '../../src/results/derived/impacts.js';
import { temporaryFolder, writeOutputFiles } from '../helpers/data/made-up-runs.js';
import { runInstalled } from '../helpers/installed.js';

/** Runs `mine.ts` of `files` beside a copy of an example. */
async function failover(t: TestContext, example: string, fault: string, files: Record<string, string>) {
  const folder = temporaryFolder(t);
  cpSync(packagePath('collect/examples', example), folder, { recursive: true });
  writeOutputFiles(folder, files);
  if (example !== 'patroni') await execa('npm', ['install', '--no-audit', '--no-fund'], { cwd: folder });
  const command = [process.execPath, packagePath('dist/src/cli/main.js')];
  const args = ['failover', 'mine.ts', '--faults', fault, '--name', `${example}-${process.pid}`];
  const { stdout, all, exitCode } = await runInstalled(
    { folder, command, env: { GITHUB_STEP_SUMMARY: '' } },
    ...args,
  );
  console.log(stdout);
  assert.equal(exitCode, 0, all);
  const out = join(folder, 'failover/mine');
  const impact = [...(await withDataset(join(out, 'dataset'), impactByRun)).values()].find(
    ({ run_id }) => !/-a\d$/.test(run_id),
  )!;
  const read = (name: string) => readFileSync(join(out, 'campaign/captures', impact.run_id, name), 'utf8');
  return { impact, read };
}

test('the load in Python loses as many writes as psql misses', async (t) => {
  const psql = `psql "$$PGDATABASE" --tuples-only --no-align --command "SELECT 'psql has ' || key FROM kv"`;
  const { impact, read } = await failover(t, 'patroni', 'cut-off-from-its-peers', {
    'psql.yml': JSON.stringify({
      services: { python: { command: ['sh', '-c', `python3 /config/load.py; ${psql}`] } },
    }),
    'mine.ts': `import python from './patroni-python.js'; export default { ...python, compose: ['docker-compose.yml', 'psql.yml'] };`,
  });
  const stored = new Set([...read('logs/client.log').matchAll(/psql has (\d+)/g)].map(([, key]) => key));
  const rows: Record<string, string>[] = parse(read('results/requests.csv'), { columns: true });
  const acknowledged = rows.filter((row) => row['kind'] === 'write' && row['outcome'] === 'ok');
  const missing = acknowledged.filter((row) => !stored.has(row['key']));
  console.log(`psql misses ${missing.length} of ${acknowledged.length}`);
  assert.ok(missing.length > 100 && stored.size > 100);
  assert.deepEqual(
    [impact.lost_writes, impact.verified_writes],
    [missing.length, acknowledged.length - missing.length],
  );
});

test.for(['host-failure', 'power-cut'])('the client of Galera comes back after a %s', async (fault, t) => {
  const { impact } = await failover(t, 'galera', fault, {
    'mine.ts': "export { default } from './galera.js';",
  });
  assert.deepEqual([impact.recovered, impact.lost_writes], [true, 0]);
});

/** Logs the queue's own count, and how many of its messages were sent on trial. */
const COUNTED = `
import { Connection } from 'rabbitmq-client';
import rabbitmq from './rabbitmq.js';
export default {
  ...rabbitmq,
  async *survivors() {
    const rabbit = new Connection({ hosts: ['mq1:5672', 'mq2:5672', 'mq3:5672'] }).on('error', () => {});
    console.log('RabbitMQ counts', (await rabbit.queueDeclare({ queue: 'orders', passive: true })).messageCount);
    await rabbit.close();
    const start = Date.now();
    let others = 0;
    for await (const key of rabbitmq.survivors()) {
      if (!/^k\\d+$/.test(String(key))) others += 1;
      yield key;
    }
    console.log('not of the load:', others, 'listed in ms:', Date.now() - start);
  },
};`;

test('a quorum queue has as many messages as were verified', async (t) => {
  const { impact, read } = await failover(t, 'rabbitmq', 'crash', { 'mine.ts': COUNTED });
  const log = read('logs/client.log');
  const [count, others] = [/RabbitMQ counts (\d+)/, /not of the load: (\d+)/].map((pattern) =>
    Number(pattern.exec(log)?.[1]),
  );
  const { verified_writes: verified, lost_writes: lost, in_doubt: inDoubt } = impact;
  console.log({ count, others, verified, inDoubt }, /listed in ms: \d+/.exec(log)?.[0]);
  // a write that was not answered may have arrived
  const unacknowledged = count! - others! - verified!;
  assert.ok(lost === 0 && verified! > 1000 && unacknowledged >= 0 && unacknowledged <= inDoubt!, log);
  assert.ok(impact.failover_s! > 0);
});
