import assert from 'node:assert/strict';
import { test } from 'vitest';
import { ingestLogs } from '../../../test/helpers/data/logs.js';
import { comparePoints, type Form } from '../../../test/helpers/data/made-up-comparison.js';
import { DAMAGES, drawTrials, type MadeUpTrial } from '../../../test/helpers/data/made-up-trials.js';
import { createRandom } from '../../common/random.js';
import { withDataset } from '../../open/dataset.js';
import { runMetrics } from '../../results/performance/run-measures.js';
import { commonConditions, ofRelease, pointsUnder } from './sides.js';

const [FAULT_S, LIFT_S, END_S] = [5, 25, 30];
const TRIALS = 5;
const isDown = ({ outageS, recovers }: MadeUpTrial, second: number) =>
  second >= FAULT_S && (!recovers || second < FAULT_S + outageS);

/** The lines of one trial, after its system, fault and number. */
const FILES: Record<Form, { header: string; lines: (trial: MadeUpTrial) => string[] }> = {
  totals: {
    header: 'status,ops_per_sec,mean_ms',
    lines: ({ crashes, perS, latencyMs }) => [crashes ? 'crashed,,' : `ok,${perS},${perS ? latencyMs : ''}`],
  },
  series: {
    header: 'time_s,ops_per_sec',
    lines: (trial) =>
      Array.from({ length: END_S }, (_, second) => second)
        .filter((second) => !trial.lacksRow || second !== Math.ceil(FAULT_S + trial.outageS))
        .map((second) => `${second},${isDown(trial, second) ? 0 : trial.perS}`),
  },
  log: {
    header: 'sent_s,latency_ms,outcome,kind,key,value,final',
    lines: (trial) => {
      const sent = Array.from({ length: END_S * trial.perS }, (_, i) => i / trial.perS);
      const outcomeOf = (second: number) => (isDown(trial, second) ? 'fail' : 'ok');
      const writes = sent.map(
        (second, i) => `${second},${trial.latencyMs},${outcomeOf(second)},write,k${i},v${i},`,
      );
      const reads = sent.map((second, i) => {
        const value = i < trial.lostWrites || isDown(trial, second) ? '' : `v${i}`;
        return `${END_S + 1 + i / 1000},1,ok,read,k${i},${value},true`;
      });
      return [...writes, ...reads];
    },
  },
};

type Damage = keyof typeof DAMAGES;

/** `flaws` make B worse in every trial, or for a loss or crash in most. Each of `damages` then hits another trial. */
const CASES: { form: Form; flaws: Damage[]; damages: Damage[] }[] = [
  {
    form: 'totals',
    flaws: ['slower', 'higher latency', 'crashes'],
    damages: ['slower', 'crashes', 'higher latency', 'serves nothing'],
  },
  {
    form: 'series',
    flaws: ['slower', 'longer outage'],
    damages: ['lacks a row', 'never recovers', 'slower', 'longer outage'],
  },
  {
    form: 'log',
    flaws: ['higher latency', 'longer outage', 'loses writes'],
    damages: ['never recovers', 'higher latency', 'loses writes'],
  },
];

test.for(CASES)(
  'no damage makes imported $form pass, or replicate',
  { timeout: 300_000 },
  async ({ form, flaws, damages }, context) => {
    const random = createRandom(1);
    const draw = (perS: number) => drawTrials(random, TRIALS, perS, 0.03);
    const systems = new Map([
      ['a', draw(5)],
      ['equal', draw(5)],
    ]);
    for (const flaw of flaws) {
      let trials = draw(5).map((trial, i) =>
        i === 0 && flaw === 'crashes' ? trial : DAMAGES[flaw](trial, 3),
      );
      systems.set(`b${systems.size}`, trials);
      for (const damage of damages) {
        const target = Math.floor(random() * TRIALS);
        trials = trials.map((trial, i) => (i === target ? DAMAGES[damage](trial, 10) : trial));
        systems.set(`b${systems.size}`, trials);
      }
    }
    const { header, lines } = FILES[form];
    const rows = [...systems].flatMap(([system, withFault]) => {
      const healthy = draw(10)
        .slice(0, 3)
        .map((trial) => ({ ...trial, outageS: 0 }));
      return Object.entries({ none: healthy, backup: withFault }).flatMap(([fault, trials]) =>
        trials.flatMap((trial, i) => lines(trial).map((line) => `${system},${fault},${i + 1},${line}\n`)),
      );
    });
    const times = form === 'totals' ? {} : { injectAt: FAULT_S, liftAt: LIFT_S };
    const folder = await ingestLogs(
      context,
      { 'all.csv': `database,fault,trial,${header}\n${rows.join('')}` },
      form === 'series' ? { ...times, finalZeros: 'outage' } : times,
    );
    const runs = await withDataset(folder, runMetrics);

    const verdictOn = (system: string) => {
      const points = pointsUnder(commonConditions(ofRelease(runs, 'a'), ofRelease(runs, system)));
      const { worse, replicates } = comparePoints(points, { form });
      return { system, fails: worse.length > 0, replicates };
    };
    assert.deepEqual(verdictOn('equal'), { system: 'equal', fails: false, replicates: true });
    for (const system of [...systems.keys()].slice(2))
      assert.deepEqual(verdictOn(system), { system, fails: true, replicates: false });
  },
);
