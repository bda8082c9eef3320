import { cellsOf, downtimeMatrix, type Matrix } from '../answers/matrix/matrix.js';
import { matrixCaption, worstFaultSentence } from '../answers/matrix/words.js';
import { estimatesCsv } from '../results/derived/estimates.js';
import { databaseKey } from '../vocabulary/databases.js';
import { matrixSpec } from './parts/downtime-matrix.js';
import { COLUMN_PX, figure } from './parts/figure.js';

/** With more databases and more faults than this, blocks below each other would fill a column of a page. */
const MAX_IN_COLUMN = 4;

export default figure<Matrix>({
  name: 'databases',
  order: 54,
  title: 'Outage and lost writes of each system',
  question: 'How long is each database, release or configuration down after a fault, and what does it lose?',
  query: downtimeMatrix,
  isWide: (matrix) =>
    Math.min(new Set(cellsOf(matrix).map(databaseKey)).size, matrix.columns.length) > MAX_IN_COLUMN,
  spec: (matrix, widthPx = COLUMN_PX) => matrixSpec(matrix, widthPx),
  tables: (matrix) =>
    estimatesCsv(cellsOf(matrix), 'disruption_s', 'downtime_s', 'longest_gap_s', 'lost_writes'),
  short: worstFaultSentence,
  caption: matrixCaption,
});
