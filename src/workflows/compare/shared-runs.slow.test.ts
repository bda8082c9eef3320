import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { ingestLogs } from '../../../test/helpers/data/logs.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { merge } from '../../sharing/rewrite/merge.js';
import { subset } from '../../sharing/rewrite/subset.js';
import { compare } from './compare.js';
import { loadSides } from './load-sides.js';

const MINE = [100, 101, 102];
const THEIRS = [50, 51, 52];

function table(context: TestContext, rates: readonly number[], name = 'results.csv'): Promise<string> {
  const rows = rates.map((rate, i) => `${i + 1},${rate}`);
  return ingestLogs(context, { [name]: ['trial,ops_per_sec', ...rows].join('\n') });
}

async function merged(context: TestContext, folders: string[], campaign?: string): Promise<string> {
  const copies = folders.map((folder, i) => {
    const copy = join(temporaryFolder(context), `part-${i}`);
    cpSync(folder, copy, { recursive: true });
    return copy;
  });
  const out = join(temporaryFolder(context), 'joint');
  await merge(copies, out, campaign);
  return out;
}

async function ratesOf(a: string, b: string): Promise<number[][]> {
  const sides = await loadSides([a, b], {});
  return sides.map(({ runs }) => runs.map(({ served }) => served ?? 0).sort((x, y) => x - y));
}

test.for([undefined, 'pooled'])(
  'merged runs with changed IDs count once (campaign: %s)',
  async (campaign, context) => {
    const mine = await table(context, MINE);
    const joint = await merged(context, [mine, await table(context, THEIRS)], campaign);
    assert.deepEqual(await ratesOf(mine, joint), [MINE, THEIRS]);
    assert.deepEqual(await ratesOf(joint, mine), [THEIRS, MINE]);
  },
);

test('a part is not compared with the whole if that has only one more trial', async (context) => {
  const mine = await table(context, MINE);
  const joint = await merged(context, [mine, await table(context, [50])]);
  await assert.rejects(ratesOf(joint, mine), /contain the same runs/);
});

test('a table with appended trials is compared by those, and the text says so', async (context) => {
  const sides = [await table(context, MINE), await table(context, [...MINE, ...THEIRS])] as const;
  const { text } = await compare(sides, { margin: 0.1, out: temporaryFolder(context) });
  assert.match(text, /50% .* worse.*both sides contain 3 runs, set aside/s);
});

test('other runs with the same IDs, some with equal results, all count', async (context) => {
  const rates = [100, 101, 103];
  assert.deepEqual(await ratesOf(await table(context, MINE), await table(context, rates)), [MINE, rates]);
});

test('equal rows of one table are different runs', async (context) => {
  const whole = await table(context, [100, 101, 100, 101]);
  const [early, late] = [join(temporaryFolder(context), 'early'), join(temporaryFolder(context), 'late')];
  await subset(whole, early, { run: ['line-2', 'line-3'] });
  await subset(whole, late, { run: ['line-4', 'line-5'] });
  assert.deepEqual(await ratesOf(early, late), [
    [100, 101],
    [100, 101],
  ]);
});

test('a copy of a table, or of logs under other names, is refused', async (context) => {
  const copy = await table(context, MINE, 'copy.csv');
  await assert.rejects(ratesOf(await table(context, MINE), copy), /contain the same runs/);
  const log = (ms: number) => `due_s,latency_ms,outcome\n0,${ms},ok\n1,${ms},ok\n2,${ms},ok\n`;
  const logs = (name: string) => ingestLogs(context, { [`${name}1.csv`]: log(5), [`${name}2.csv`]: log(6) });
  await assert.rejects(ratesOf(await logs('run'), await logs('trial')), /contain the same runs/);
});

test('a release is not compared with its own version', async () => {
  await assert.rejects(
    loadSides(['trixie', '1.18.1'], { data: 'data/leader-lost' }),
    /contain the same runs/,
  );
});
