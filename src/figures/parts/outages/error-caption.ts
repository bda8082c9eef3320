// The numbers and the caption of the figure `errors`.

import { counted } from '../../../common/counted.js';
import { groupBy } from '../../../common/group.js';
import { formatSystemAndLoad, systemLabels } from '../../../format/labels.js';
import { faultOnRole, percent, round } from '../../../format/phrases.js';
import { BOUND_SIGN, COUNT, numberText, SECONDS } from '../../../format/units.js';
import type { KindOutcomes } from '../../../results/derived/request-outcomes.js';
import { NO_FAULT } from '../../../vocabulary/faults.js';
import { FILLING_WORKLOAD } from '../../../vocabulary/workloads.js';
import type { Choices } from '../choices.js';
import { type CaptionParts, sentences } from '../text/captions.js';
import { formatTrialCount } from './caption.js';
import type { ErrorRow, ErrorRows } from './error-rows.js';

export type ErrorAnswer = ErrorRows & { choices: Choices };

const MAX_NAMED_SYSTEMS = 3;

export function errorCaption({
  rows,
  omitted,
  otherSystems,
  unmeasured,
  choices,
}: ErrorAnswer): CaptionParts {
  const trials = `${formatTrialCount(rows.map((row) => row.trials.length))}.`;
  const [system] = rows.map(systemLabels(rows));
  const rates = rows.filter(({ unit }) => unit === 'percent');
  const details = sentences(
    rates.some((row) => row.hasSchedule) && 'Percentages are of the requests that were due during the fault.',
    rates.some((row) => !row.hasSchedule) && 'In a closed loop, percentages are of the whole run.',
    rows.some((row) => row.isBound) && `${BOUND_SIGN}: some trials did not recover while the fault lasted.`,
    rows.some((row) => row.severity !== null) && 'Each fault is shown at its most harmful level.',
    omitted > 0 && `Not drawn: ${counted(omitted, 'configuration')} with a smaller effect or other settings.`,
    unmeasured,
  );
  return {
    subject: subjectOf(rows),
    method: {
      full: sentences(formatSystemAndLoad(rows), trials),
      brief: sentences(system && `${system}.`, trials),
      shorter: [trials],
    },
    findings: [...groupBy(rows, ({ unit }) => unit).values()].map(worstFaultSentence),
    notes: [],
    definitions: [otherSystemsNote(otherSystems)],
    details: [details],
    choices,
  };
}

function subjectOf(rows: readonly ErrorRow[]): string {
  const faults = rows.filter(({ fault }) => fault !== NO_FAULT);
  return sentences(
    `Requests that ${badWords(rows)} under ${faults.length > 1 ? 'each' : 'a'} fault.`,
    rows.some(({ unit }) => unit === 'seconds') &&
      '“Seconds of load” is their number divided by the request rate.',
  );
}

function otherSystemsNote(names: readonly string[]): string {
  if (names.length > MAX_NAMED_SYSTEMS) return `${names.length} other systems are not drawn.`;
  return names.length > 0 ? `Not drawn: ${names.join('; ')}.` : '';
}

/** The late and failed requests without their unit: `5.3`, `≥ 38` or `< 1`. */
export function affectedText({ unit, isBound }: ErrorRow, { affected }: KindOutcomes): string {
  if (unit === 'percent') return percent(round(affected / 100)).replace(/\s?%/, '');
  const value = round(affected);
  // a small mean count gets a decimal, as a time does
  return numberText(unit === 'requests' && Number.isInteger(value) ? COUNT : SECONDS, { value, isBound });
}

function badWords(rows: readonly ErrorRow[]): string {
  return rows.some(({ hasSchedule }) => hasSchedule) ? 'fail or take over 1 s' : 'fail';
}

/** @param rows have one unit */
function worstFaultSentence(rows: readonly ErrorRow[]): string {
  const row = rows.find(({ fault }) => fault !== NO_FAULT);
  const worst = row?.kinds.toSorted((a, b) => b.affected - a.affected)[0];
  if (!row || !worst) return '';
  const amount = affectedText(row, worst);
  const outcome = `${worst.kind}s ${badWords([row])}`;
  if (row.unit === 'seconds') return `${faultOnRole(row)}: ${amount} s worth of ${outcome}.`;
  if (row.unit === 'requests') return `${faultOnRole(row)}: ${amount} ${outcome} per trial.`;
  const baseline = rows.find(({ fault, arrivals }) => fault === NO_FAULT && arrivals === row.arrivals);
  const usual = baseline?.kinds.find(({ kind }) => kind === worst.kind);
  const versus =
    baseline && usual ? `, compared with ${affectedText(baseline, usual)} % without a fault` : '';
  if (row.workload === FILLING_WORKLOAD && worst.kind === 'write')
    return `While the benchmark fills the store, its writes refuse each other: up to ${amount} % fail in runs with a fault${versus}.`;
  return `${faultOnRole(row)}: ${amount} % of ${outcome}${versus}.`;
}
