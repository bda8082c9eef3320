import { counted } from '../../common/counted.js';
import { isMostlyUnrecovered, shortOutage } from '../../format/cells.js';
import {
  formatFailover,
  formatMeanOutcome,
  formatMeanTrials,
  formatSomeLost,
  trialsWordsOf,
} from '../../format/impact.js';
import { faultLabels, settingLabels, shortDatabaseLabels } from '../../format/labels.js';
import { faultOnRole, formatFaultVariant, joinWithCommas, uncapitalize } from '../../format/phrases.js';
import { meanOutage, meanReading, outageMeasureOf, phraseOf } from '../../format/readings.js';
import { mainSetup } from '../../results/core/run-filters.js';
import { trials } from '../../results/derived/counted-runs.js';
import { isUnrecovered, worstFirst } from '../../results/derived/impacts.js';
import type { TrialRecovery } from '../../results/derived/leader-losses.js';
import { type AttemptedOutage, attemptedOutages } from '../../results/performance/excluded-trials.js';
import { measuredByRun } from '../../results/performance/measured.js';
import { isStack } from '../../vocabulary/databases.js';
import { type Choices, textChoicesIn } from '../parts/choices.js';
import { COLUMN_PX, figure, MissingData, type Queryable, type Spec } from '../parts/figure.js';
import { contentWidth, stackSpec } from '../parts/layout/layout.js';
import { estimatesCsv, OUTAGE_MEASURES, outageRows } from '../parts/numbers/estimates-csv.js';
import { withMeasured } from '../parts/numbers/row-context.js';
import { outageNumbers } from '../parts/outages/numbers.js';
import { phaseStrips } from '../parts/outages/phase-bars.js';
import { type CaptionParts, captionsFrom } from '../parts/text/captions.js';
import { joinSentences } from '../parts/text/notes.js';
import { onlySystem } from '../parts/text/system-note.js';

const MAX_ROWS = 10;
/** A leader loss is left out unless it lost writes, or writes waited longer than this in some trial. Clients do not notice shorter waits. */
const MIN_WAIT_S = 0.05;

export interface Anatomy {
  /** The worst comes last. */
  outages: AttemptedOutage[];
  /** Also those that are not drawn. In an array, `databaseToName` would take them for drawn. */
  allOutages?: ReadonlySet<AttemptedOutage>;
  omitted: string[];
  choices: Choices;
}

export default figure<Anatomy>({
  name: 'outage-anatomy',
  order: 55,
  title: 'Failover time and outage when the leader is lost',
  question: 'How long do clients wait when the leader is lost, and for what?',
  namesDatabase: true,
  query,
  spec,
  numbers: ({ outages, allOutages, omitted }) =>
    outageNumbers(outages, [...(allOutages ?? outages)], omitted),
  tables: ({ outages }) => estimatesCsv(outageRows(outages, [...OUTAGE_MEASURES, 'failover_s'])),
  ...captionsFrom(caption),
});

async function query(data: Queryable, options: Choices): Promise<Anatomy> {
  const measurements = await measuredByRun(data);
  const all = (await attemptedOutages(data)).map((outage) => withMeasured(outage, measurements));
  const noticed = all.filter(({ recovered, runs }) => recovered.some(isNoticed) || formatSomeLost(runs));
  if (noticed.length === 0)
    throw new MissingData('no loss of the leader after which clients were seen to wait');
  const preferred = await preferMainSetting(data, noticed);
  const outages = preferred.toSorted(worstFirst).slice(0, MAX_ROWS).reverse();
  const leaderless = (await trials(data)).filter((trial) => trial.leaderless);
  const rows = (count: number, noun: string, rest = '') => (count > 0 ? [counted(count, noun) + rest] : []);
  const omitted = [
    ...rows(preferred.length - outages.length, 'milder row'),
    ...rows(noticed.length - preferred.length, 'row', ' of other databases, releases or campaigns'),
    ...rows(all.length - noticed.length, 'row', ' without a noticeable wait'),
    ...new Set(
      leaderless.map(shortDatabaseLabels(leaderless)).map((label) => `${label}, which has no leader`),
    ),
  ];
  return { outages, allOutages: new Set(all), omitted, choices: textChoicesIn(options) };
}

function isNoticed({ firstWrite, back, leader_survived_s }: TrialRecovery): boolean {
  return Math.max(firstWrite.time, back?.time ?? 0) - leader_survived_s > MIN_WAIT_S;
}

/** While there are too many rows, keeps only the database, release and campaign that the other figures show. A user's systems all stay. */
async function preferMainSetting(data: Queryable, all: AttemptedOutage[]): Promise<AttemptedOutage[]> {
  if (all.some(isStack)) return all;
  const main = await mainSetup(data);
  let kept = all;
  for (const name of ['database', 'debian_release', 'campaign'] as const) {
    const fewer = kept.filter((outage) => outage[name] === main[name] || formatSomeLost(outage.runs));
    if (kept.length > MAX_ROWS && fewer.length > 0) kept = fewer;
  }
  return kept;
}

function spec(anatomy: Anatomy, widthPx = COLUMN_PX): Spec {
  const { outages } = anatomy;
  const [fault, otherFault] = new Set(outages.map(formatFaultVariant));
  // if all rows have the same fault, the axis names it, and the labels do not
  const commonFault = outages.length > 1 && !otherFault ? fault : undefined;
  const labelOf = faultLabels(outages);
  const rows = outages.map((outage) => ({
    outage,
    label: commonFault ? labelOf(outage).replace(`${commonFault}, `, '') : labelOf(outage),
    result: resultOf(outage),
  }));
  const axisTitle = `Seconds after the ${uncapitalize(commonFault ?? 'fault')}`;
  return stackSpec(phaseStrips(rows, axisTitle, contentWidth(widthPx)), '', caption(anatomy), widthPx);
}

/** A wait below the latency threshold is no outage, and the oldest runs measured none. Both get the longest time without a response. */
function resultOf(outage: AttemptedOutage): string {
  const { mean, remarks } = shortOutage(outage);
  const length = isMostlyUnrecovered(outage) ? undefined : meanOutage(outage);
  const lost = formatSomeLost(outage.runs, false);
  if (!length) return joinWithCommas(mean, ...remarks, lost).replace(', in ', ' in ');
  const gap = meanReading(outage, 'longest_gap_s');
  const showsGap =
    gap &&
    (outageMeasureOf(outage.runs) === 'longest_gap_s' ||
      (length.value < MIN_WAIT_S && gap.value >= MIN_WAIT_S));
  return joinWithCommas(showsGap ? phraseOf(gap) : `${mean} outage`, ...remarks, lost);
}

function caption({ outages, omitted, choices }: Anatomy): CaptionParts {
  const system = onlySystem(outages, choices);
  const settingOf = settingLabels(outages, ['workers', 'campaign']);
  const findings = outages.slice(-1).map((worst) => {
    const outcome = joinWithCommas(formatMeanOutcome(worst), formatFailover(worst));
    return `${joinWithCommas(faultOnRole(worst), settingOf(worst))}: ${outcome}${formatMeanTrials([worst])}.`;
  });
  const lacksFailover = outages.some(({ recovered }) => recovered[0]?.newLeader === null);
  const lacksRecovery = outages.some(({ runs }) => runs.some(isUnrecovered));
  return {
    subject: `Time from a fault on the leader until recovery, with a bar for each trial${outages.length === MAX_ROWS && omitted.length > 0 ? ` of ${MAX_ROWS} selected configurations` : ''}.`,
    method: {
      full: system && `System: ${system}.`,
      brief: joinSentences([system, `Outage: ${trialsWordsOf(outages)}`]),
    },
    findings,
    notes: [],
    definitions: [
      lacksRecovery ? 'A trial that did not recover is not averaged, and its bar ends with the run.' : '',
      lacksFailover ? 'Faults are as stated on import; the failover time was not measured.' : '',
      omitted.length > 0 ? `Not drawn: ${omitted.join('; ')}.` : '',
    ],
    choices,
  };
}
