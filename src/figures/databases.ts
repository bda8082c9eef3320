import { counted } from '../common/counted.js';
import { databasesOf } from '../results/core/one-database.js';
import { estimatesCsv } from '../results/derived/estimates.js';
import { worstFirst } from '../results/derived/impacts.js';
import { databaseKey } from '../vocabulary/databases.js';
import { type Cell, comparedColumns, comparedSystems } from './parts/comparison.js';
import { type Matrix, matrixSpec } from './parts/downtime-matrix.js';
import { figure, type Queryable } from './parts/figure.js';
import { meanOutcomeWords, trialsWordsOf } from './parts/impact-words.js';
import { shortDatabaseLabels } from './parts/labels.js';
import { commaList, faultOnRole, onRole } from './parts/words.js';

/** So many cells fit side by side into a column of a page. Further faults go into another block below. */
const MAX_COLUMNS = 4;
/** Another block is only added if all blocks together have at most this many rows. */
const MAX_ROWS = 12;

export default figure<Matrix>({
  name: 'databases',
  order: 54,
  title: 'Downtime and lost writes of each system',
  question: 'How long is each database, release or setting down after a fault, and what does it lose?',
  query,
  spec: matrixSpec,
  tables: ({ blocks }) => estimatesCsv(blocks.flat(2), 'downtime_s', 'longest_gap_s', 'lost_writes'),
  caption: ({ blocks }) => {
    const [worst] = blocks.flat(2).sort(worstFirst) as [Cell];
    const sameFault = blocks.flat().find((column) => column.includes(worst))!;
    const best = sameFault.toSorted(worstFirst).at(-1)!;
    const words = (one: Cell) =>
      `${meanOutcomeWords(one)} with ${one.system}${one.target_role === worst.target_role ? '' : ` (${onRole(one.target_role)})`}`;
    const fault = commaList(faultOnRole(worst), worst.setting);
    if (best === worst)
      return `${fault}: ${blocks.flat(2).every(({ system }) => system === worst.system) ? meanOutcomeWords(worst) : words(worst)} (${trialsWordsOf([worst])}).`;
    return `${fault}: ${words(worst)}; ${words(best)} (${trialsWordsOf([worst, best])} each).`;
  },
});

async function query(data: Queryable): Promise<Matrix> {
  const columns = await comparedColumns(data);
  const blocks: Cell[][][] = [];
  // five faults are three and two, so that none stands alone
  const perBlock = columns.length === MAX_COLUMNS + 1 ? MAX_COLUMNS - 1 : MAX_COLUMNS;
  for (let from = 0, rows = 0; from < columns.length; from += perBlock) {
    const block = columns.slice(from, from + perBlock);
    rows += new Set(block.flat().map(({ system }) => system)).size;
    if (rows > MAX_ROWS && blocks.length > 0) break;
    blocks.push(block);
  }
  const leftOut = columns.length - blocks.flat().length;
  const drawn = new Set(blocks.flat(2).map(databaseKey));
  const known = await databasesOf(data);
  const absent = known.filter((one) => !drawn.has(databaseKey(one))).map(shortDatabaseLabels(known));
  const notDrawn = commaList(leftOut > 0 && counted(leftOut, 'milder fault'), ...new Set(absent));
  const note = notDrawn ? `Not drawn: ${notDrawn}` : null;
  return { blocks, systems: comparedSystems(blocks.flat(2)), note };
}
