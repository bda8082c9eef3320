import { groupBy } from '../../common/group.js';
import { faultLabels } from '../../format/labels.js';
import { NOT_MEASURED } from '../../format/measures.js';
import { roleHit } from '../../format/outage-summary.js';
import { capitalize, joinWithCommas, onRole, round } from '../../format/phrases.js';
import { KINDS, type Kind, type OutcomeShare } from '../../results/derived/find-service-levels.js';
import { BAD_OUTCOMES, OUTCOMES, type OutcomeUnit } from '../../results/derived/request-outcomes.js';
import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { NOT_KNOWN } from '../../vocabulary/not-known.js';
import { choicesIn } from '../parts/choices.js';
import { BAR_COLOURS } from '../parts/faults/cells.js';
import { COLUMN_PX, figure, type Spec } from '../parts/figure.js';
import { contentWidth, stackSpec } from '../parts/layout/layout.js';
import { type LegendEntry, legend } from '../parts/layout/legend.js';
import { estimatesCsv } from '../parts/numbers/estimates-csv.js';
import { rowContext } from '../parts/numbers/row-context.js';
import { affectedText, type ErrorAnswer, errorCaption } from '../parts/outages/error-caption.js';
import { type ErrorRow, errorRows } from '../parts/outages/error-rows.js';
import { barSeries, remarkCell, seriesIn, type TrialCell } from '../parts/outages/trial-cell.js';
import { type TrialTable, trialLabelPx, trialTable } from '../parts/outages/trial-table.js';
import { captionsFrom } from '../parts/text/captions.js';

type Series = ReadonlyMap<OutcomeShare, LegendEntry>;

/** From the worst outcome to the best. Failures are dark and successes light, so that they also differ in greyscale. */
const seriesWith = (lateColour: string): Series =>
  new Map<OutcomeShare, LegendEntry>([
    ['dropped', barSeries('Never sent', '$ink')],
    ['fail', barSeries('Refused', '$fail')],
    ['unknown', barSeries('In doubt', '$unknown')],
    ['late', barSeries('Late (> 1 s)', lateColour)],
    ['within_1s', barSeries('0.1 to 1 s', '$neutral', '$line')],
    ['within_100ms', barSeries('Within 0.1 s', '$paper', '$line')],
    ['ok', barSeries('Succeeded', '$paper', '$line')],
  ]);

export default figure<ErrorAnswer>({
  name: 'errors',
  order: 160,
  title: 'Late and failed requests',
  question: 'How many requests are late, refused, in doubt or never sent during a fault?',
  namesDatabase: true,
  query: async (data, options) => ({ ...(await errorRows(data)), choices: choicesIn(options) }),
  spec,
  tables: outcomesCsv,
  ...captionsFrom(errorCaption),
});

function outcomesCsv({ rows }: ErrorAnswer): Record<string, string> {
  const labelOf = faultLabels(rows);
  const estimates = rows.flatMap((row) => {
    const ofOutcomes = row.rows.filter(({ measure }) => OUTCOMES.includes(measure as OutcomeShare));
    return ofOutcomes.map((estimate) => {
      const measured = row.measured.filter(({ kind }) => kind === estimate.kind);
      return { ...estimate, name: labelOf(row), ...rowContext(row.trials, measured) };
    });
  });
  return estimatesCsv(estimates);
}

function spec(answer: ErrorAnswer, widthPx = COLUMN_PX): Spec {
  const { rows } = answer;
  const width = contentWidth(widthPx);
  const series = seriesWith(roleColour(rows));
  const tables = [...groupBy(rows, ({ unit }) => unit)].map(([unit, ofUnit]) =>
    tableOf(unit, ofUnit, rows, series),
  );
  const labelPx = Math.max(...tables.map((table) => trialLabelPx(table, width)));
  const strips = tables.flatMap((table) => trialTable(table, width, labelPx));
  const cells = tables.flatMap((table) => table.rows.flatMap((row) => row.cells));
  const entries = seriesIn(cells, [...series.values()]);
  const heading = `${affectedLabel(rows)} under a fault ${commonTarget(rows)}`.trim();
  return stackSpec([legend(entries, width), ...strips], heading, errorCaption(answer), widthPx);
}

/** Grey if the faults hit different roles. */
function roleColour(rows: readonly ErrorRow[]): string {
  const [role, otherRole] = new Set(rows.filter(({ fault }) => fault !== NO_FAULT).map(roleHit));
  return role && !otherRole ? BAR_COLOURS[role] : '$ended';
}

function affectedLabel(rows: readonly ErrorRow[]): string {
  return rows.some(({ hasSchedule }) => hasSchedule) ? 'Late or failed requests' : 'Failed requests';
}

function targetOf({ fault, target_role }: ErrorRow): string {
  if (fault === NO_FAULT || target_role === NOT_KNOWN) return '';
  return faultDescription(fault)?.hitsAll ? 'on all nodes' : onRole(target_role);
}

/** Empty if the faults have different targets. */
function commonTarget(rows: readonly ErrorRow[]): string {
  const [target = '', ...others] = new Set(rows.filter(({ fault }) => fault !== NO_FAULT).map(targetOf));
  return others.length === 0 ? target : '';
}

function tableOf(
  unit: OutcomeUnit,
  rows: readonly ErrorRow[],
  all: readonly ErrorRow[],
  series: Series,
): TrialTable {
  const kinds = KINDS.filter((kind) =>
    all.some((row) => row.kinds.some((outcomes) => outcomes.kind === kind)),
  );
  const labelOf = faultLabels(all);
  // a backlog grows with time, so even an error rate needs its window
  const windowOf = ({ fault, windowS }: ErrorRow) =>
    unit === 'percent' && fault !== NO_FAULT ? `${round(windowS, 3)} s window` : '';
  const [firstWindow, otherWindow] = new Set(rows.map(windowOf).filter(Boolean));
  const unitWords = {
    seconds: 'seconds of load',
    requests: 'per trial',
    percent: joinWithCommas('%', !otherWindow && firstWindow),
  };
  return {
    headings: kinds.map((kind) => `${capitalize(kind)}s`),
    axisTitle: `${affectedLabel(rows)} (${unitWords[unit]})`,
    rows: rows.map((row) => ({
      label: labelOf(row),
      details: [
        joinWithCommas(!commonTarget(all) && targetOf(row), otherWindow && windowOf(row)),
        row.failedRuns,
      ],
      group: unit,
      cells: kinds.map((kind) => cellOf(row, kind, series)),
    })),
  };
}

function cellOf(row: ErrorRow, kind: Kind, allSeries: Series): TrialCell {
  const outcomes = row.kinds.find((candidate) => candidate.kind === kind);
  if (!outcomes) return remarkCell(NOT_MEASURED);
  // the number of successes grows with the length of a run, so only their percentage is drawn
  const drawn = [...allSeries].filter(
    ([outcome]) => row.unit === 'percent' || BAD_OUTCOMES.includes(outcome),
  );
  return {
    text: affectedText(row, outcomes),
    segments: drawn.map(([outcome, series]) => ({ length: outcomes.means[outcome] ?? 0, series })),
    trials: outcomes.affectedByTrial.length > 1 ? outcomes.affectedByTrial : [],
    lowerBounds: [],
    remarks: [],
  };
}
