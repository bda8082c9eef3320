import { endsWithLift } from '../../results/derived/impacts.js';
import type { LongestOutage, Outage } from '../../results/findings/finding.js';
import { hasManyTrials } from '../../results/performance/stated-outages.js';
import { asOneGap } from '../../results/runs/series-summary.js';
import { CONTROL_FAULT, NO_FAULT } from '../../vocabulary/faults.js';
import { formatTrials } from '../impact.js';
import { headingOf } from '../measures.js';
import { formatPartialDepth, runsWithOutage, UNTIL_LIFT } from '../outage.js';
import { capitalize, joinWithCommas, number } from '../phrases.js';
import { meanOutage, outageMeasureOf, runReading, valueText } from '../readings.js';
import { formatTimeAtZero, gapText } from '../series.js';
import { againstPeers } from './peers.js';
import type { SubjectWords } from './subjects.js';
import type { Statement } from './tile.js';

export function outageStatement(finding: LongestOutage, words: SubjectWords): Statement {
  const { worst, peers, among, omitsTrials } = finding;
  const { configuration } = worst;
  const where = words.where(configuration);
  const value = lengthOf(worst);
  const against = againstPeers(peers, lengthOf, words);
  if ('series' in worst) {
    const rank = among > 1 ? `In the worst of ${among} time series, ` : '';
    const detail = `throughput is at zero ${formatTimeAtZero(worst.series)}${where}${against}`;
    return { label: 'Outage', value, detail: capitalize(detail), sentence: `${capitalize(rank + detail)}.` };
  }

  const measure = 'stated' in worst ? headingOf(worst.measure) : 'outage';
  const name = among > 1 ? `longest ${measure}` : measure;
  const method = `(${methodOf(worst)})`;
  const label = capitalize(omitsTrials ? `${name} with recovery` : name);
  const detail = `${where} ${method}${against}`.trim();
  const cause = `a ${words.target(configuration)}${words.details(configuration)}`;
  const effect = among > 1 ? `the ${name}:` : `${measure === 'outage' ? 'an' : 'a'} ${measure} of`;
  const claim = [NO_FAULT, CONTROL_FAULT].includes(configuration.fault)
    ? `the ${name} is ${value} ${detail}`
    : `${cause} causes ${effect} ${value}${words.inSystem(configuration)} ${method}${against}`;
  const scope = omitsTrials ? 'among the trials that recovered, ' : '';
  return { label, value, detail, sentence: capitalize(`${scope}${claim}.`) };
}

function lengthOf(outage: Outage): string {
  if ('series' in outage) return gapText(asOneGap(outage.series));
  if ('stated' in outage) return `${number(outage.seconds)} s`;
  const { runs } = outage.impact;
  const reading = runs.length > 1 ? meanOutage(outage.impact) : runReading(runs[0], outageMeasureOf(runs));
  return reading ? valueText(reading) : 'unknown';
}

function methodOf(outage: Exclude<Outage, { series: unknown }>): string {
  if ('stated' in outage) {
    const time = outage.stated.times[outage.measure];
    // the figure of many trials has their median
    const median = hasManyTrials([outage.stated]) ? time?.median : null;
    return joinWithCommas(
      formatTrials(time?.trials ?? 1),
      median != null && `median ${number(median)} s`,
      'as stated',
    );
  }
  const { impact } = outage;
  return joinWithCommas(
    formatPartialDepth(runsWithOutage(impact.runs)),
    endsWithLift(impact) && UNTIL_LIFT,
    formatTrials(meanOutage(impact)?.trials ?? 1),
  );
}
