import assert from 'node:assert/strict';
import { join } from 'node:path';
import { beforeAll, describe, test, vi } from 'vitest';
import { answersOfRuns } from '../../../answers/answers-of-runs.js';
import { EVIDENCE } from '../../../answers/doubts.js';
import { judgeLimits } from '../../../answers/limits.js';
import { withDataset } from '../../../compat/open.js';
import type { Dataset } from '../../../dataset/open.js';
import everyRequest from '../../../figures/every-request.js';
import { captionsOf } from '../../../figures/parts/figure.js';
import { runViews } from '../../../pages/report/run-view.js';
import { impactByRun, type RunImpact } from '../../../results/derived/impacts.js';
import { afterFile } from '../../testing/after-file.js';
import { temporaryFolder, writeCapture } from '../../testing/made-up-runs.js';
import { runCli } from '../../testing/run-cli.js';
import { play } from './play.js';
import { depthOf, grainOf, lengthOf, statedErrorS, type Truth, truthOf } from './truths.js';

// Holds the whole instrument against runs whose truth is known. `CASES=5000 npm test -- calibration` tries more of them.

const CASES = Number(process.env['CASES'] ?? 200);
const BATCH = 200;
const LIMIT_S = 6;
/** Requests are hit at random. In these of the first 5,000 runs, so many in a row were spared that the length misses its stated error. */
const UNLUCKY_SEEDS = [2903, 3043];

type Case = Truth & { id: string };

const wasHealthy = ({ defect }: Truth) => defect !== 'sick before' && defect !== 'never worked';
const isBack = ({ defect }: Truth) => defect !== 'never back' && defect !== 'fails at the very end';
const lostIn = ({ defect, writes }: Truth) => (/lost|damaged/.test(defect ?? '') ? writes : 0);
const isFlawless = ({ defect }: Truth) => defect === undefined || defect === 'late and kept';
const isBad = (one: Truth) => !isFlawless(one) || lengthOf(one) > LIMIT_S + statedErrorS(one);
const isGood = (one: Truth) => isFlawless(one) && lengthOf(one) < LIMIT_S - statedErrorS(one);

for (let first = 1; first <= CASES; first += BATCH)
  describe(`the seeds from ${first} on`, () => {
    const folder = temporaryFolder(afterFile);
    const data = join(folder, 'data');
    const cases: Case[] = [];
    beforeAll(async () => {
      for (let seed = first; seed < first + BATCH; seed++) {
        const { capture, writes } = play(truthOf(seed));
        cases.push({ ...truthOf(seed), writes, id: `case-${seed}` });
        writeCapture(join(folder, 'in', `case-${seed}`), capture);
      }
      const { exitCode, all } = await runCli(['ingest', join(folder, 'in'), '--partial', '--out', data]);
      assert.equal(exitCode, 0, all);
    });

    const check = (...args: string[]) =>
      runCli(['check', '--data', data, '--max-disruption', `${LIMIT_S}s`, '--max-lost', '0', ...args]);
    const wrong = (isWrong: (one: Case) => boolean) =>
      cases.filter(isWrong).map((one) => JSON.stringify(one));

    test('no bad run passes, and no good run fails', async () => {
      const { stdout, exitCode } = await check();
      const failing = new Set(stdout.split('Not within the limits')[1]!.match(/case-\d+/g));
      assert.deepEqual(
        wrong((one) => isBad(one) && !failing.has(one.id)),
        [],
      );
      assert.deepEqual(
        wrong((one) => isGood(one) && failing.has(one.id)),
        [],
      );
      assert.equal(exitCode, 1);
      assert.equal((await check('--run', cases.find(isGood)!.id)).exitCode, 0);
      assert.ok(cases.filter(isGood).length > BATCH / 10);
    });

    test.runIf(first === 1).for(Object.keys(EVIDENCE) as (keyof typeof EVIDENCE)[])(
      'without the condition “%s”, a bad run would pass',
      async (condition) => {
        vi.spyOn(EVIDENCE, condition).mockReturnValue(false);
        const { passed } = await withDataset(data, async (dataset) => {
          const { problems } = await judgeLimits(dataset, { maxDisruptionS: LIMIT_S, maxLost: 0 });
          const failing = new Set(problems.map((problem) => problem.split(':')[0]));
          return { passed: wrong((one) => isBad(one) && !failing.has(one.id)) };
        });
        assert.notDeepEqual(passed, []);
      },
    );

    test('the table impact has the truth, within the stated error', async () => {
      const impacts = await withDataset(data, impactByRun);
      const errorOf = (one: Case) => Math.abs(impacts.get(one.id)!.disruption_s! - lengthOf(one));
      const expectations: Record<string, (one: Case, run: RunImpact) => boolean> = {
        length: (one) =>
          !wasHealthy(one) || UNLUCKY_SEEDS.includes(one.seed) || errorOf(one) <= statedErrorS(one),
        depth: (one, run) =>
          !showsDepth(one) ||
          (['read', 'write'] as const).every(
            (kind) => Math.abs(run[`${kind}s_hit`]! - depthOf(one, kind)) <= MAX_DEPTH_ERROR,
          ),
        back: (one, run) => !wasHealthy(one) || run.recovered === isBack(one),
        health: (one, run) =>
          run.healthy_before === (one.defect === 'no time before' ? null : wasHealthy(one)),
        lost: (one, run) => run.lost_writes === lostIn(one),
        unreadable: (one, run) => run.unreadable_writes === (one.defect === 'unreadable' ? one.writes : 0),
      };
      const misses = Object.entries(expectations).flatMap(([name, holds]) =>
        cases
          .filter((one) => !holds(one, impacts.get(one.id)!))
          .map((one) => `${name}: ${JSON.stringify([one, impacts.get(one.id)])}`),
      );
      if (CASES > BATCH)
        for (const one of cases.filter(wasHealthy))
          console.log(
            `error ${errorOf(one).toFixed(2)} s, stated ${statedErrorS(one).toFixed(2)} s, grain ${grainOf(one).toFixed(3)} s, background ${one.background}, seed ${one.seed}`,
          );
      assert.deepEqual(misses, []);
    });

    test('the terminal, the page and the figure tell it', async () => {
      await withDataset(data, async (dataset) => {
        const ids = cases.map(({ id }) => id);
        const terminal = (await answersOfRuns(dataset)).split(/^(?=case-)/m);
        const page = await runViews(dataset, ids, 10);
        for (const [i, one] of cases.entries()) {
          assertTellsTruth(terminal.find((text) => new RegExp(`^${one.id}\\b`).test(text))!, one);
          assertTellsTruth(page[i]!.outcome, one);
          // a figure takes long, so only some are drawn. They have each defect in turn
          if (i % 7 === 0 && one.defect !== 'incomplete')
            assertTellsTruth(await captionOf(dataset, one), one);
        }
      });
    });
  });

const MAX_DEPTH_ERROR = 0.25;
/** A closed loop sends less while it waits, so its share is another. A few requests show no share. */
const showsDepth = (one: Truth) =>
  wasHealthy(one) &&
  !one.workers &&
  one.outages.length > 0 &&
  lengthOf(one) > 60 * grainOf(one) &&
  (one.background === 0 || lengthOf(one) > 8);

async function captionOf(dataset: Dataset, { id }: Case): Promise<string> {
  return captionsOf(everyRequest, await everyRequest.query(dataset, { run: id })).long;
}

function assertTellsTruth(output: string, one: Case): void {
  const text = output.replace(/\s/g, ' ').toLowerCase();
  const message = `${text}\n${JSON.stringify(one)}`;
  if (!wasHealthy(one)) {
    assert.match(text, /before the fault/, message);
    return;
  }
  const [, length] = /(?:down|failed) for (?:≥ )?([\d.]+) s/.exec(text) ?? /no disruption()/.exec(text) ?? [];
  const rounding = lengthOf(one) + statedErrorS(one) < 10 ? 0.1 : 1;
  if (!UNLUCKY_SEEDS.includes(one.seed))
    assert.ok(Math.abs(Number(length) - lengthOf(one)) <= statedErrorS(one) + rounding, message);
  assert.equal(/not back/.test(text), !isBack(one), message);
  if (showsDepth(one) && one.share === 1 && !one.hasBursts)
    assert.match(
      text,
      one.hits === 'both' ? /(?<!s )down for/ : new RegExp(`${one.hits}s down for`),
      message,
    );
  if (lostIn(one) > 0) assert.match(text, new RegExp(`\\b${lostIn(one)} writes? lost`), message);
  if (one.defect === 'unreadable') {
    assert.match(text, new RegExp(`\\b${one.writes} (writes? )?unreadable`), message);
    assert.doesNotMatch(text, /no write lost|\b0 lost/, message);
  }
}
