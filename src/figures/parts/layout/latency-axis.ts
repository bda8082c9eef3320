import { number, round } from '../../../format/phrases.js';
import { quantileOf } from '../../../results/runs/bins.js';
import { powersOfTen } from './axis.js';
import { LINE_PX } from './layout.js';
import type { Axis } from './ticks.js';

/** Logs that round their latencies have zeros, which a log axis draws at its lower end. */
const MIN_MS = 0.001;

/** A vertical log axis, with as many labels as have room. */
export function latencyAxis(latenciesMs: readonly number[], height: number): Axis {
  const measured = latenciesMs.filter((ms) => ms >= MIN_MS);
  const highest = round(1.5 * (quantileOf(measured, 1) || 1), 2);
  const decades = powersOfTen([...measured, highest, highest / 10]).filter((ms) => ms <= highest);
  const [lowest = MIN_MS] = decades;
  const factors = decades.length < 3 ? [1, 3] : [1];
  const ticks = decades.flatMap((ms) => factors.map((factor) => round(factor * ms)));
  const stride = Math.ceil((factors.length * Math.log10(highest / lowest) * LINE_PX) / height);
  const labelled = ticks.filter((ms, i) => ms <= highest && i % stride === 0);
  return {
    domain: [lowest, highest],
    isLog: true,
    ticks: labelled.map((ms) => [ms, ms < 1000 ? `${number(ms)} ms` : `${number(ms / 1000)} s`]),
  };
}
