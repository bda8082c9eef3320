import { endsWithLift, isUnrecovered } from '../../results/derived/impacts.js';
import type { LongestOutage, Outage } from '../../results/findings/finding.js';
import { roleOf } from '../../results/performance/order.js';
import { asOneGap } from '../../results/runs/series-summary.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { formatTrials } from '../impact.js';
import { headingOf } from '../measures.js';
import { formatPartialDepth, runsWithOutage, UNTIL_LIFT } from '../outage.js';
import { capitalize, joinWithCommas, number } from '../phrases.js';
import { meanOutage, outageMeasureOf, runReading, valueText } from '../readings.js';
import { formatTimeAtZero, gapText } from '../series.js';
import { againstPeers } from './peers.js';
import type { SubjectWords } from './subjects.js';
import type { Statement } from './tile.js';

export function outageStatement({ worst, peers, among }: LongestOutage, words: SubjectWords): Statement {
  const { configuration } = worst;
  const where = words.where(configuration);
  const value = lengthOf(worst);
  // the mean of a system's better trials would flatter it
  const recovered = peers.filter((peer) => countUnrecovered(peer) === 0);
  const against = againstPeers(recovered, lengthOf, words);
  if ('series' in worst) {
    const rank = among > 1 ? `In the worst of ${among} time series, ` : '';
    const detail = `throughput is at zero ${formatTimeAtZero(worst.series)}${where}${against}`;
    return { label: 'Outage', value, detail: capitalize(detail), sentence: `${capitalize(rank + detail)}.` };
  }

  const measure = 'stated' in worst ? headingOf(worst.measure) : 'outage';
  const name = among > 1 ? `longest ${measure}` : measure;
  const method = `(${methodOf(worst)})`;
  const tile = { label: capitalize(name), value, detail: `${where} ${method}${against}`.trim() };
  if (roleOf(configuration) === 'control' || configuration.fault === NO_FAULT)
    return { ...tile, sentence: `The ${name} is ${value} ${tile.detail}.` };
  const cause = `A ${words.target(configuration)}${words.details(configuration)}`;
  const effect = among > 1 ? `the ${name}:` : `${measure === 'outage' ? 'an' : 'a'} ${measure} of`;
  return {
    ...tile,
    sentence: `${cause} causes ${effect} ${value}${words.inSystem(configuration)} ${method}${against}.`,
  };
}

function lengthOf(outage: Outage): string {
  if ('series' in outage) return gapText(asOneGap(outage.series));
  if ('stated' in outage) return `${number(outage.seconds)} s`;
  const { runs } = outage.impact;
  const reading = runs.length > 1 ? meanOutage(outage.impact) : runReading(runs[0], outageMeasureOf(runs));
  return reading ? valueText(reading) : 'unknown';
}

function countUnrecovered(outage: Outage): number {
  if ('series' in outage) return Number(outage.series.ends_at_zero);
  return 'stated' in outage ? outage.stated.unrecovered : outage.impact.runs.filter(isUnrecovered).length;
}

function methodOf(outage: Exclude<Outage, { series: unknown }>): string {
  const ofRecovered = countUnrecovered(outage) > 0 && 'mean of the trials that recovered';
  if ('stated' in outage) {
    const { stated, measure, statistic } = outage;
    const trials = stated.times[measure]?.trials ?? 1;
    const ofAll = `median of ${trials + stated.unrecovered} trials`;
    return `${statistic === 'median' ? ofAll : ofRecovered || formatTrials(trials)}, as stated`;
  }
  const { impact } = outage;
  return joinWithCommas(
    formatPartialDepth(runsWithOutage(impact.runs)),
    endsWithLift(impact) && UNTIL_LIFT,
    ofRecovered || formatTrials(meanOutage(impact)?.trials ?? 1),
  );
}
