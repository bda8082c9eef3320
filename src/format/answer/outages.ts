// How long clients were without service: measured, as stated, or in a time series.

import { type Impact, worstFirst } from '../../results/derived/impacts.js';
import { faultDurationS } from '../../results/derived/trials.js';
import { STATED_MEASURES, type StatedOutages } from '../../results/performance/stated-outages.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { formatMeanOutcome, formatMeanTrials, formatSomeLost } from '../impact.js';
import { configurationLabel } from '../labels.js';
import { headingOf } from '../measures.js';
import { asOutage, formatMeanOutage } from '../outage.js';
import { faultOnRole, joinWithCommas, NO_FAULT_STATED, number } from '../phrases.js';
import { gapText } from '../series.js';
import { listAll } from '../setup/values.js';
import { inSomeTrials } from '../tables/stated-outages.js';
import { bySystemName, type InSystem, MAX_NAMED_SYSTEMS } from './systems.js';

const rankAmong = ({ length }: readonly unknown[]): string =>
  length > 1 ? ` (the worst of ${length} configurations)` : '';

const causeOf = (outage: Impact): string =>
  `${faultOnRole(outage)} ${outage.severity} ${Math.round(faultDurationS(outage) ?? 0)}`;

/** Gives the outage of each system if they all had the same fault and recovered, and otherwise the worst outcome. */
export function outageSentence(outages: readonly Impact[], inSystem: InSystem): string {
  const [worst] = outages.toSorted(worstFirst);
  if (!worst) return '';
  const lengths = bySystemName(outages, inSystem).flatMap((outage) => {
    const [, length] =
      /^outage of ([\d.]+ s)$/.exec(formatMeanOutage(outage, { wording: asOutage }) ?? '') ?? [];
    const isPlain = length && !formatSomeLost(outage.runs) && causeOf(outage) === causeOf(worst);
    return isPlain ? `${length}${inSystem(outage)}` : [];
  });
  const hasOneEach = new Set(outages.map(inSystem)).size === outages.length;
  const hasCause = worst.fault !== NO_FAULT;
  if (hasCause && hasOneEach && lengths.length === outages.length && lengths.length <= MAX_NAMED_SYSTEMS)
    return `${faultOnRole(worst)} causes an outage of ${listAll(lengths)}.`;
  const outcome = formatMeanOutcome(worst);
  const cause = !hasCause && worst.source === 'imported' ? NO_FAULT_STATED : faultOnRole(worst);
  return (
    outcome && `${cause}${inSystem(worst)}${rankAmong(outages)}: ${outcome}${formatMeanTrials([worst])}.`
  );
}

export function statedOutageSentence(all: readonly StatedOutages[]): string {
  const measure = STATED_MEASURES.find((name) => all.some(({ times }) => times[name])) ?? 'disruption_s';
  const timeOf = ({ times }: StatedOutages) => times[measure]?.value ?? 0;
  const [worst] = all.toSorted((a, b) => b.unrecovered - a.unrecovered || timeOf(b) - timeOf(a));
  if (!worst) return '';
  const time = worst.times[measure] && `${headingOf(measure)} of ${number(timeOf(worst))} s, as stated`;
  const outcome = joinWithCommas(time, ...new Set(STATED_MEASURES.map((name) => inSomeTrials(worst, name))));
  return outcome && `${configurationLabel(worst)}${rankAmong(all)}: ${outcome}.`;
}

export function seriesSentence(rows: readonly Parameters<typeof gapText>[0][]): string {
  const [worst] = rows.toSorted((a, b) => (b.longest_gap_s ?? 0) - (a.longest_gap_s ?? 0));
  if (!worst?.longest_gap_s) return '';
  return `Throughput is at zero for ${gapText(worst)}${rows.length > 1 ? ` in the worst of ${rows.length} time series` : ''}.`;
}
