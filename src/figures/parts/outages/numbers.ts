import { formatSystemFailures } from '../../../format/failed-runs.js';
import { formatSomeLost } from '../../../format/impact.js';
import { faultLabels } from '../../../format/labels.js';
import { cellsOf, isCell, type Matrix } from '../../../format/matrix/matrix.js';
import { NOT_MEASURED } from '../../../format/measures.js';
import { formatMeanOutage, withThreshold } from '../../../format/outage.js';
import { joinWithCommas } from '../../../format/phrases.js';
import type { Impact } from '../../../results/derived/impacts.js';
import { NOTES } from '../../../vocabulary/notes.js';
import { runIdsOf } from '../numbers/mean-table.js';
import type { FigureNumbers, TableRow } from '../numbers/numbers.js';
import { type AttemptedImpact, valuesOf } from '../numbers/quoted-values.js';
import { configurationKeys } from '../numbers/value-keys.js';

const HEADINGS = ['Trials', 'Outage'];
const METHOD_NOTE = 'Mean and range of the trials that recovered.';

/** `all` includes the outages that are not drawn. They have values too, because the choice depends on the results. */
export function outageNumbers(
  drawn: readonly AttemptedImpact[],
  all: readonly AttemptedImpact[],
  omitted: readonly string[],
): FigureNumbers {
  const labelOf = faultLabels(drawn);
  const rows = drawn.map((outage) => ({
    ...outageRow(outage, labelOf(outage)),
    footnote: formatSystemFailures({ rows: outage.trials, excluded: outage.excluded }),
  }));
  const notes = [METHOD_NOTE, omitted.length > 0 ? `Not shown: ${omitted.join('; ')}.` : ''];
  return {
    table: { sections: [{ title: 'Fault on the leader', headings: HEADINGS, rows }], notes },
    values: valuesOf(configurationKeys(all)),
    runIds: runIdsOf(drawn),
  };
}

/** A section for each fault, and a row for each system. */
export function matrixNumbers(matrix: Matrix): FigureNumbers {
  const sections = matrix.columns.map(({ heading }, i) => ({
    title: heading,
    headings: HEADINGS,
    rows: matrix.rows.map(({ system, cells }): TableRow => {
      const cell = cells[i];
      if (!cell || !isCell(cell)) return { label: system, cells: ['0', cell?.missing ?? NOT_MEASURED] };
      return {
        ...outageRow(cell, system),
        footnote: joinWithCommas(cell.failedRuns, cell.isFlagged && NOTES.behind),
      };
    }),
  }));
  const all = cellsOf(matrix);
  return {
    table: { sections, notes: [METHOD_NOTE] },
    values: valuesOf(configurationKeys(all)),
    runIds: runIdsOf(all),
  };
}

function outageRow(impact: Impact, label: string): TableRow {
  const outage = withThreshold(formatMeanOutage(impact, { withRange: true })) ?? NOT_MEASURED;
  return { label, cells: [String(impact.runs.length), joinWithCommas(outage, formatSomeLost(impact.runs))] };
}
