import type { Cell } from '../../format/matrix/columns.js';
import { cellsOf, downtimeMatrix, isCell, type Matrix } from '../../format/matrix/matrix.js';
import { matrixFindings, matrixHeading } from '../../format/matrix/text.js';
import { summarizeOutage } from '../../format/outage-summary.js';
import { measuredByRun } from '../../results/performance/measured.js';
import { databaseKey } from '../../vocabulary/databases.js';
import { NO_LEADER } from '../../vocabulary/events.js';
import { type Choices, choicesIn } from '../parts/choices.js';
import { COLUMN_PX, databaseToName, figure } from '../parts/figure.js';
import { estimatesCsv, OUTAGE_MEASURES, outageRows } from '../parts/numbers/estimates-csv.js';
import { type Measurements, withMeasured } from '../parts/numbers/row-context.js';
import { outageDetails, outageMethod } from '../parts/outages/caption.js';
import { matrixNumbers } from '../parts/outages/numbers.js';
import { type OutageCell, type OutagePlot, outageSpec } from '../parts/outages/plot.js';
import { type CaptionParts, captionsFrom, sentences } from '../parts/text/captions.js';
import { relabellerOf } from '../parts/text/text-options.js';

type Answer = Matrix & { choices?: Choices; measurements: Measurements };

/** With more databases and more faults than this, blocks below each other would fill a column of a page. */
const MAX_IN_COLUMN = 4;

export default figure<Answer>({
  name: 'databases',
  order: 54,
  title: 'Outage and lost writes of each system',
  question: 'How long is each database, release or configuration down after a fault, and what does it lose?',
  namesDatabase: true,
  query: async (data, options) => ({
    ...(await downtimeMatrix(data)),
    choices: choicesIn(options),
    measurements: await measuredByRun(data),
  }),
  isWide: (matrix) =>
    Math.min(new Set(cellsOf(matrix).map(databaseKey)).size, matrix.columns.length) > MAX_IN_COLUMN,
  spec: (answer, widthPx = COLUMN_PX) =>
    outageSpec(plotOf(answer), captionParts(answer), widthPx, relabellerOf(answer, answer.choices ?? {})),
  numbers: matrixNumbers,
  tables(answer) {
    const outages = cellsOf(answer).map((cell) => withMeasured(cell, answer.measurements));
    return estimatesCsv(outageRows(outages, OUTAGE_MEASURES));
  },
  ...captionsFrom(captionParts),
});

function plotOf(matrix: Matrix): OutagePlot {
  return {
    heading: matrixHeading(matrix),
    faults: matrix.columns.map(({ heading }) => heading),
    rows: matrix.rows.map((row) => ({
      ...row,
      warnings: row.leaderless ? [NO_LEADER] : [],
      cells: row.cells.map((cell) => (isCell(cell) ? outageOf(cell) : cell.missing)),
    })),
  };
}

function outageOf(cell: Cell): OutageCell {
  return { ...summarizeOutage(cell, [cell.failedRuns]), flags: cell.isFlagged ? ['load_behind'] : [] };
}

function captionParts(answer: Answer): CaptionParts {
  const { rows, absent, unmeasured, choices = {} } = answer;
  const plot = plotOf(answer);
  const caveats = sentences(
    rows.some(({ leaderless }) => leaderless) && 'In a system without a leader, the fault hits one node.',
    absent.length > 0 && `Not drawn: ${absent.join('; ')}.`,
    unmeasured,
  );
  return {
    subject: `${plot.heading}.`,
    method: outageMethod(plot, databaseToName(answer)),
    findings: matrixFindings(answer),
    notes: [],
    details: [...outageDetails(plot), caveats],
    choices,
  };
}
