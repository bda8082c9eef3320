import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test, vi } from 'vitest';
import { localEngine } from '../../collect/docker/api.js';
import { buildImage } from '../../collect/image/build.js';
import { packagePath } from '../../src/common/paths.js';
import { withDataset } from '../../src/open/dataset.js';
import { impactByRun } from '../../src/results/derived/impacts.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { assertNoInjectorFailed } from '../helpers/clusters/agreement.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { runInstalled } from '../helpers/installed.js';

const OPTIONS = '--faults crash --rate 20 --max-disruption 5s --max-lost 0 --no-report'.split(' ');
/** At this rate, a second can pass between two writes. */
const MAX_ERROR_S = 1.5;
/** The scenario's load goes on for so long after the fault. */
const UNTIL_END_S = 18;

interface Truth {
  readonly disruptionS: number;
  readonly returnS?: number;
  /** A word stands for the writes that the store's log calls so. */
  readonly lost?: number | 'wiped';
  readonly unreadable?: 'acknowledged';
  readonly file?: string;
}

/** What known-defects/server.mjs and its driver do. Null: no fault may be injected. */
const TRUTHS: Record<string, Truth | null> = {
  none: { disruptionS: 2, file: 'linearizable.ts' },
  'writes-down': { disruptionS: 8 },
  'slow-answers': { disruptionS: 8 },
  'failing-share': { disruptionS: UNTIL_END_S },
  'driver-throws': { disruptionS: UNTIL_END_S },
  'driver-hangs': { disruptionS: UNTIL_END_S },
  'wrong-values': { disruptionS: 2, lost: 7 },
  'late-then-lost': { disruptionS: 2.5, lost: 5 },
  'lost-at-restart': { disruptionS: 2, lost: 'wiped' },
  'slow-return': { disruptionS: 2, returnS: 8 },
  unreadable: { disruptionS: 2, returnS: Number.POSITIVE_INFINITY, unreadable: 'acknowledged' },
  'stale-read': { disruptionS: 2, file: 'linearizable.ts' },
  'never-worked': null,
};

const section = readFileSync(packagePath('test/clusters/known-defects/README.md'), 'utf8');
const ROWS = [...section.matchAll(/^\| `([\w-]+)` \|.*\| (.*) \| (\d) \|$/gm)].map(
  ([, defect, printed, status]) => ({
    defect: defect!,
    phrases: [...printed!.matchAll(/“(.*?)”/g)].map(([, phrase]) => phrase!),
    status: Number(status),
  }),
);

// the runs mostly wait, but starting them and drawing their figures takes CPU time from the others
vi.setConfig({ maxConcurrency: 2 * availableParallelism(), testTimeout: 20 * 60_000 });
await buildImage(localEngine(), 'driver', DEFAULT_RELEASE, () => {});

test('the manual has a row for each defect', () => {
  assert.deepEqual(
    ROWS.map(({ defect }) => defect),
    Object.keys(TRUTHS),
  );
});

// the last rows take longest
test.concurrent.for(ROWS.toReversed())(
  'failover tells the truth about $defect',
  async ({ defect, phrases, status }, t) => {
    const truth = TRUTHS[defect];
    const { exitCode, all, out } = await runFailover(t, defect, truth?.file ?? 'store.ts');
    assert.equal(exitCode, status, all);
    for (const phrase of phrases) assert.ok(tells(all, phrase), `expected “${phrase}” in:\n${all}`);
    if (!truth) return assert.doesNotMatch(all, /, fault injected/);

    assert.match(
      all,
      /starting\n.*ready.*\n.*fault injected\n(.*\n)*.*fault lifted.*\n(.*\n)*.*final reads\n/,
    );
    await assertNoInjectorFailed(out);
    const impacts = await withDataset(join(out, 'dataset'), impactByRun);
    const impact = [...impacts.values()].find(({ run_id }) => !/-a\d$/.test(run_id))!;
    const facts = `${JSON.stringify(impact)}\n${all}`;
    assert.ok(Math.abs(impact.disruption_s! - truth.disruptionS) <= MAX_ERROR_S, facts);
    assert.equal(impact.recovered, truth.disruptionS < UNTIL_END_S, facts);
    if (truth.returnS === Number.POSITIVE_INFINITY) assert.equal(impact.return_ending, 'worse', facts);
    else if (impact.recovered)
      assert.ok(Math.abs(impact.return_disruption_s! - (truth.returnS ?? 0)) <= MAX_ERROR_S, facts);
    const logged = (word: string) => writesIn(join(out, 'campaign/captures', impact.run_id, 'logs'), word);
    const counts = [
      [impact.lost_writes, truth.lost ?? 0],
      [impact.unreadable_writes, truth.unreadable ?? 0],
      [impact.lost_writes! + impact.unreadable_writes! + impact.verified_writes!, 'acknowledged'],
    ] as const;
    // the node may be killed between its log and its answer
    for (const [count, expected] of counts)
      assert.ok(
        typeof expected === 'string' ? [0, 1].includes(logged(expected) - count!) : count === expected,
        `expected ${expected} of ${logged('acknowledged')} writes, received ${count}: ${facts}`,
      );
  },
);

async function runFailover(t: TestContext, defect: string, file: string) {
  const command = [process.execPath, packagePath('dist/src/cli/main.js')];
  const installation = {
    folder: temporaryFolder(t),
    command,
    env: { DEFECT: defect, GITHUB_STEP_SUMMARY: '' },
  };
  const stack = packagePath(`test/clusters/known-defects/${file}`);
  const options = [...OPTIONS, '--name', `${defect}-${process.pid}`, '--out', 'out'];
  const { exitCode, all } = await runInstalled(installation, 'failover', stack, ...options);
  return { exitCode, all, out: join(installation.folder, 'out') };
}

/** Whether a text has a phrase of the manual. There, a time may be off by the allowed error, and … stands for anything. */
function tells(text: string, phrase: string): boolean {
  const time = /([\d.]+) s\b/;
  const pattern = new RegExp(`\\b${phrase.replace(time, '([\\d.]+) s').replaceAll(' … ', '.*')}`, 'g');
  const expectedS = time.exec(phrase)?.[1];
  return [...text.matchAll(pattern)].some(
    ([, toldS]) => expectedS === undefined || Math.abs(Number(toldS) - Number(expectedS)) <= MAX_ERROR_S,
  );
}

function writesIn(logs: string, word: string): number {
  const text = readdirSync(logs).map((name) => readFileSync(join(logs, name), 'utf8'));
  return new Set(text.join('\n').match(new RegExp(`${word} k\\d+`, 'g'))).size;
}
