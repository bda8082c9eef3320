// Words an outage, whatever it is known from.

import { counted } from '../../common/counted.js';
import type { LongestOutage, Outage } from '../../results/findings/finding.js';
import type { RunOutage } from '../../results/runs/run-outages.js';
import { longestS } from '../../results/series/gaps.js';
import { CONTROL_FAULT, NO_FAULT } from '../../vocabulary/faults.js';
import { formatTrials } from '../impact.js';
import { headingOf, MEASURES } from '../measures.js';
import { formatDepth, formatPartialDepth, runsWithOutage, UNTIL_LIFT } from '../outage.js';
import { capitalize, joinWithCommas, number } from '../phrases.js';
import { unitOfStep } from '../series.js';
import { numberText } from '../units.js';
import { againstPeers } from './peers.js';
import type { SubjectWords } from './subjects.js';
import type { Statement } from './tile.js';

export function outageStatement(finding: LongestOutage, words: SubjectWords): Statement {
  const { worst, peers, among, omitsTrials } = finding;
  const { configuration } = worst;
  const value = meanText(worst);
  const rest = `(${methodOf(worst)})${againstPeers(worst, peers, meanText, words)}`;
  const measure = headingOf(worst.measure);
  const name = among > 1 ? `longest ${measure}` : measure;
  const label = capitalize(omitsTrials ? `${name} with recovery` : name);
  const several = partsText(worst.runs);
  const context = `${words.where(configuration)} ${rest}`.replace(') (', '; ').trim();
  const detail = several ? `in ${several} ${context}` : context;
  const cause = `a ${words.target(configuration)}${words.details(configuration)}`;
  const single = among > 1 ? `the ${name}:` : `${measure === 'outage' ? 'an' : 'a'} ${measure} of`;
  const total = `${among > 1 ? 'the longest total: ' : ''}${several} of ${value} in all`;
  const effect = several ? total : `${single} ${value}`;
  const claim = [NO_FAULT, CONTROL_FAULT].includes(configuration.fault)
    ? `the ${several ? `total ${measure}` : name} is ${value} ${detail}`
    : `${cause} causes ${effect}${words.inSystem(configuration)} ${rest}`;
  const scope = omitsTrials ? 'among the trials that recovered, ' : '';
  return { label, value, detail, sentence: capitalize(`${scope}${claim}.`) };
}

/** Returns `writes down for ≥ 29 s`. Empty if the run has no such time. */
export function formatRunOutage(run: RunOutage): string {
  const depth = run.impact ? formatDepth([run.impact]) : 'down';
  return run.seconds && run.source !== 'stated' ? `${depth} for ${timeText(run.seconds, [run])}` : '';
}

const meanText = ({ seconds, runs }: Outage): string => timeText(seconds, runs);

/** A stated time keeps its digits, and that of a series has those of its step. */
function timeText(value: number, runs: readonly RunOutage[]): string {
  const [{ source, stepS } = {}] = runs;
  if (source === 'stated') return `${number(value)} s`;
  const unit = stepS && runs.length === 1 ? unitOfStep(stepS) : MEASURES.disruption_s.unit;
  // without the nanosecond, a bound of 0.29 would be rounded down to 0.28
  return `${numberText(unit, { value: value + 1e-9, isBound: runs.some(({ isBound }) => isBound) })} s`;
}

/** Returns `2 outages`, or `up to 3 outages` for trials. Empty if no run has several. */
function partsText(runs: readonly RunOutage[]): string {
  const counts = runs.map(({ count }) => count).sort((a, b) => a - b);
  const most = counts.at(-1) ?? 0;
  return most > 1 ? `${counts[0] === most ? '' : 'up to '}${counted(most, 'outage')}` : '';
}

function methodOf({ runs, medianS, endsWithLift }: Outage): string {
  const [{ source, stepS } = {}] = runs;
  const longest = longestS(runs.flatMap(({ periods }) => periods));
  const measured = source === 'requests' ? runs.flatMap(({ impact }) => impact ?? []) : [];
  return joinWithCommas(
    partsText(runs) && `longest ${timeText(longest, runs)}`,
    formatPartialDepth(runsWithOutage(measured)),
    endsWithLift && UNTIL_LIFT,
    formatTrials(runs.length),
    medianS !== undefined && `median ${number(medianS)} s`,
    source === 'stated' && 'as stated',
    stepS !== undefined && `in steps of ${number(stepS)} s`,
  );
}
