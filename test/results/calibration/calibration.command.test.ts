import assert from 'node:assert/strict';
import { join } from 'node:path';
import { beforeAll, describe, test, vi } from 'vitest';
import { groupBy } from '../../../src/common/group.js';
import type { Dataset } from '../../../src/dataset/open.js';
import everyRequest from '../../../src/figures/diagnostics/every-request.js';
import { captionsOf } from '../../../src/figures/parts/figure.js';
import { EVIDENCE } from '../../../src/format/caveats.js';
import { judgeLimits } from '../../../src/format/limits.js';
import { formatRunResults } from '../../../src/format/run-results.js';
import { withDataset } from '../../../src/open/dataset.js';
import { runViews } from '../../../src/pages/report/run-view.js';
import { impactByRun, type RunImpact } from '../../../src/results/derived/impacts.js';
import { afterFile } from '../../helpers/after-file.js';
import { temporaryFolder, writeCapture } from '../../helpers/data/made-up-runs.js';
import { runCli } from '../../helpers/run-cli.js';
import { play } from './play.js';
import { depthOf, grainOf, lengthOf, STOP_S, statedErrorS, type Truth, truthOf } from './truths.js';
import { classOf, isBack, LIMIT_S, type Verdict, verdictOf, wasHealthy } from './verdicts.js';

// Holds the whole instrument against runs whose truth is known. `CASES` and `FIRST_SEED` choose other runs, and print the
// rates of docs/reference/disruption.md.

const BATCH = 200;
const CASES = Number(process.env['CASES'] ?? BATCH);
const FIRST_SEED = Number(process.env['FIRST_SEED'] ?? 1);
const SETS = [
  {
    name: 'the load of failover',
    hasDefaults: true,
    count: CASES,
    maxBadPassing: 0,
    maxGoodNotPassing: 0.01,
    misjudgedSeeds: [],
  },
  {
    name: 'other loads',
    hasDefaults: false,
    count: CASES / 5,
    maxBadPassing: 0.03,
    maxGoodNotPassing: 0.1,
    misjudgedSeeds: ['62 inconclusive'],
  },
];

type Case = Truth & { id: string };

const lostIn = ({ defect, writes }: Truth) => (/lost|damaged/.test(defect ?? '') ? writes : 0);
const isBad = (one: Truth) => classOf(one) === 'bad';

for (const { name, hasDefaults, count, maxBadPassing, maxGoodNotPassing, misjudgedSeeds } of SETS)
  describe(name, () => {
    const judged: Judged[] = [];
    for (let first = FIRST_SEED; first < FIRST_SEED + count; first += BATCH)
      describe(`the seeds from ${first} on`, () => testBatch(first, hasDefaults, judged));

    describe('the gate', () => {
      test('passes the good runs, and not the bad ones', () => {
        const having = (kind: string) => judged.filter(({ one }) => classOf(one) === kind);
        const [good, bad] = [having('good'), having('bad')];
        const badPassing = bad.filter(({ verdict }) => verdict === 'passes');
        const goodNotPassing = good.filter(({ verdict }) => verdict !== 'passes');
        const wrong = [...badPassing, ...goodNotPassing].map((one) => JSON.stringify(one)).join('\n');
        const counts = (some: Judged[]) =>
          [...groupBy(some, ({ verdict }) => verdict)].map(([verdict, { length }]) => `${verdict} ${length}`);
        if (CASES > BATCH)
          process.stdout.write(`${name}. Good: ${counts(good)}. Bad: ${counts(bad)}\n${wrong}\n`);
        assert.ok(good.length > judged.length / 20);
        // the seeds are fixed, so in the first batch no run may take the place of a known miss
        const misjudged = [...badPassing, ...goodNotPassing].filter(({ one }) => one.seed <= BATCH);
        assert.deepEqual(
          misjudged.map(({ one, verdict }) => `${one.seed} ${verdict}`),
          FIRST_SEED === 1 ? misjudgedSeeds : [],
        );
        assert.ok(badPassing.length <= maxBadPassing * bad.length, wrong);
        assert.ok(goodNotPassing.length <= Math.ceil(maxGoodNotPassing * good.length), wrong);
      });
    });
  });

type Judged = { one: Case; verdict: Verdict; lines: string[] };

function testBatch(first: number, hasDefaults: boolean, judged: Judged[]): void {
  const folder = temporaryFolder(afterFile);
  const data = join(folder, 'data');
  const cases: Case[] = [];
  beforeAll(async () => {
    for (let seed = first; seed < first + BATCH; seed++) {
      const truth = truthOf(seed, hasDefaults);
      const { capture, writes } = play(truth);
      cases.push({ ...truth, writes, id: `case-${seed}` });
      writeCapture(join(folder, 'in', `case-${seed}`), capture);
    }
    const { exitCode, all } = await runCli(['ingest', join(folder, 'in'), '--partial', '--out', data]);
    assert.equal(exitCode, 0, all);
  });

  const check = (...args: string[]) =>
    runCli(['check', '--data', data, '--max-disruption', `${LIMIT_S}s`, '--max-lost', '0', ...args]);

  test('the gate judges each run, and its status follows', async () => {
    const { stdout, exitCode } = await check();
    const problems = stdout.split('Not within the limits')[1]!.split('\n');
    for (const one of cases) {
      const lines = problems.filter((line) => line.startsWith(`  ${one.id}:`));
      judged.push({ one, verdict: verdictOf(lines), lines });
    }
    assert.equal(exitCode, 1);
    const passing = judged.findLast(({ verdict }) => verdict === 'passes');
    assert.equal((await check('--run', passing!.one.id)).exitCode, 0);
  });

  test.runIf(first === 1 && hasDefaults).for(Object.keys(EVIDENCE) as (keyof typeof EVIDENCE)[])(
    'without the condition “%s”, a bad run would pass',
    async (condition) => {
      vi.spyOn(EVIDENCE, condition).mockReturnValue(false);
      const { passed } = await withDataset(data, async (dataset) => {
        const { problems } = await judgeLimits(dataset, { maxDisruptionS: LIMIT_S, maxLost: 0 });
        const failing = new Set(problems.map((problem) => problem.split(':')[0]));
        return { passed: cases.filter((one) => isBad(one) && !failing.has(one.id)) };
      });
      assert.notDeepEqual(passed, []);
    },
  );

  test.runIf(first === 1)('the table impact has the truth, within the stated error', async () => {
    const impacts = await withDataset(data, impactByRun);
    const expectations: Record<string, (one: Case, run: RunImpact) => boolean> = {
      depth: (one, run) =>
        !showsDepth(one) ||
        (['read', 'write'] as const).every(
          (kind) => Math.abs(run[`${kind}s_hit`]! - depthOf(one, kind)) <= MAX_DEPTH_ERROR,
        ),
      health: (one, run) => run.healthy_before === (one.defect === 'no time before' ? null : wasHealthy(one)),
      length: (one, run) =>
        !hasLength(one, run) || Math.abs(run.disruption_s! - lengthOf(one)) <= statedErrorS(one),
      worse: (one, run) => !wasHealthy(one) || one.faultS === 0 || !isBack(one) || run.ending !== 'worse',
      lost: (one, run) => run.lost_writes === lostIn(one),
      unreadable: (one, run) => run.unreadable_writes === (one.defect === 'unreadable' ? one.writes : 0),
      return: (one, run) =>
        one.defect !== 'the return stops service' ||
        Math.abs(run.return_disruption_s! - STOP_S) <= statedErrorS(one),
    };
    const missesOf = (name: string, holds: (one: Case, run: RunImpact) => boolean) =>
      cases
        .filter((one) => !holds(one, impacts.get(one.id)!))
        .map((one) => `${name}: ${JSON.stringify([one, impacts.get(one.id)])}`);
    const misses = Object.entries(expectations).flatMap(([name, holds]) => missesOf(name, holds));
    assert.deepEqual(misses, []);
  });

  test.runIf(first === 1 && !hasDefaults)('the terminal, the page and the figure tell it', async () => {
    await withDataset(data, async (dataset) => {
      const ids = cases.map(({ id }) => id);
      const impacts = await impactByRun(dataset);
      const terminal = (await formatRunResults(dataset)).split(/^(?=case-)/m);
      const page = await runViews(dataset, ids, 10);
      for (const [i, one] of cases.entries()) {
        const run = impacts.get(one.id)!;
        assertTells(terminal.find((text) => new RegExp(`^${one.id}\\b`).test(text))!, one, run);
        assertTells(page[i]!.outcome, one, run);
        // a figure takes long, so only some are drawn. They have each defect in turn
        if (i % 7 === 0 && one.defect !== 'incomplete') assertTells(await captionOf(dataset, one), one, run);
      }
    });
  });
}

/** A dead shard adds to the length, and without a baseline or a clear end, so do errors that come all the time. */
const hasLength = (one: Truth, { ending }: RunImpact) =>
  wasHealthy(one) &&
  one.defect !== 'a shard stays dead' &&
  ending !== 'unclear' &&
  (one.faultS > 0 || one.background === 0);

const MAX_DEPTH_ERROR = 0.25;
/** A closed loop sends less while it waits, so its share is another. A few requests show no share. */
const showsDepth = (one: Truth) =>
  wasHealthy(one) &&
  one.defect !== 'a shard stays dead' &&
  !one.workers &&
  !one.hiccupS &&
  one.outages.length > 0 &&
  lengthOf(one) > 60 * grainOf(one) &&
  (one.background === 0 || (lengthOf(one) > 8 && one.faultS > 0));

async function captionOf(dataset: Dataset, { id }: Case): Promise<string> {
  return captionsOf(everyRequest, await everyRequest.query(dataset, { run: id })).long;
}

function assertTells(output: string, one: Case, run: RunImpact): void {
  const text = output.replace(/\s/g, ' ').toLowerCase();
  const message = `${text}\n${JSON.stringify([one, run])}`;
  if (!wasHealthy(one)) {
    assert.match(text, /before the fault/, message);
    return;
  }
  const [, length = '0'] = /(?:down|failed|slow) for (?:≥ )?([\d.]+) s/.exec(text) ?? [];
  assert.ok(Math.abs(Number(length) - run.disruption_s!) <= (run.disruption_s! < 10 ? 0.1 : 1), message);
  if (one.returnS === 0) assert.equal(/not recovered|recovery unclear/.test(text), !run.recovered, message);
  if (showsDepth(one) && one.share === 1 && !one.hasBursts)
    assert.match(
      text,
      one.hits === 'both' ? /(?<!s )(down|slow) for/ : new RegExp(`${one.hits}s (down|slow) for`),
      message,
    );
  if (lostIn(one) > 0) assert.match(text, new RegExp(`\\b${lostIn(one)} writes? lost`), message);
  if (one.defect === 'unreadable') {
    assert.match(text, new RegExp(`\\b${one.writes} (writes? )?unreadable`), message);
    assert.doesNotMatch(text, /no write lost|\b0 lost/, message);
  }
}
