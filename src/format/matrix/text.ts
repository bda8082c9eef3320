import { capitalize } from '../../common/capitalize.js';
import { isUnrecovered, lostWrites, worstFirst } from '../../results/derived/impacts.js';
import { faultDescription } from '../../vocabulary/faults.js';
import { isHandover, lossPosition } from '../../vocabulary/node-losses.js';
import { FLAGGED, formatFlag, STILL_DOWN } from '../cells.js';
import { formatMeanOutcome, formatMeanTrials, trialsWordsOf } from '../impact.js';
import { MEASURES } from '../measures.js';
import { faultOnRole, joinWithCommas, onRole } from '../phrases.js';
import { outageMeasureOf, sumReading } from '../readings.js';
import { BOUND_SIGN } from '../units.js';
import type { Cell } from './columns.js';
import { cellsOf, isCell, type Matrix, type MatrixRow } from './matrix.js';

const NO_LEADER_MARK = '*';
/** With fewer, the sentence about the worst fault names all systems. */
const MIN_SYSTEMS_FOR_SUMMARY = 3;

const isOpenLoop = (matrix: Pick<Matrix, 'rows'>) => cellsOf(matrix)[0]!.estimates.downtime_s !== undefined;

const withoutEnd = (cells: readonly Cell[]) => cells.filter(({ runs }) => runs.some(isUnrecovered));

/** Of the oldest datasets, a cell has the longest time without an answer. */
const hasOnlyGap = ({ runs }: Cell) => outageMeasureOf(runs) === 'longest_gap_s';

/** Returns the name of a row's system, with the mark that `matrixNotes` explains. */
export function systemText({ system, leaderless }: MatrixRow): string {
  return `${system}${leaderless ? NO_LEADER_MARK : ''}`;
}

/** Such as `Outage after a fault on the leader`. */
export function matrixHeading(matrix: Pick<Matrix, 'rows'>): string {
  const withLeader = cellsOf(matrix).filter(({ leaderless }) => !leaderless);
  const [role = 'node', ...otherRoles] = new Set(withLeader.map(({ target_role }) => target_role));
  // a fault on all nodes is stored as one on the leader
  const hasOneRole =
    otherRoles.length === 0 && !cellsOf(matrix).some(({ fault }) => faultDescription(fault)?.hitsAll);
  const measure = capitalize(
    MEASURES[cellsOf(matrix).every(hasOnlyGap) ? 'longest_gap_s' : 'disruption_s'].label,
  );
  return `${measure} after a fault${hasOneRole ? ` ${onRole(role)}` : ''}`;
}

/** Returns a line for each kind of mark that the report's matrix has. */
export function matrixNotes(matrix: Pick<Matrix, 'rows'>): string[] {
  const cells = cellsOf(matrix);
  const lossy = cells.filter((one) => lostWrites(one) > 0);
  const lost = cells.map(({ runs }) => sumReading(runs, 'lost_writes')).find(({ isBound }) => isBound);
  const inTrials = lossy.some(({ runs }) => runs.length > 1)
    ? '; their sum, and in how many of the trials'
    : '';
  return [
    `Number: ${cells.every(hasOnlyGap) ? MEASURES.longest_gap_s.label : 'for how long reads or writes were late or failed'}, ${trialsWordsOf(cells)}${cells.some(({ words }) => words.range) ? '; beside it their range' : ''}`,
    cells.some(hasOnlyGap) &&
      !cells.every(hasOnlyGap) &&
      `Of older runs: the ${MEASURES.longest_gap_s.label}`,
    isOpenLoop(matrix)
      ? 'Area: requests not served within 1 s (0 to 100 %), over time'
      : 'Area: trials in which it lasted so long (0 to 100 %)',
    withoutEnd(cells).length > 0 &&
      `${STILL_DOWN}: the run ${MEASURES.disruption_s.bound?.why}, and is not averaged`,
    lossy.length > 0 && `lost: acknowledged writes that are gone${inTrials}`,
    lost && `${BOUND_SIGN}: a run ${lost.measure.bound?.why}`,
    cells.some(({ words }) => words.lost.endsWith('unreadable')) &&
      'unreadable: acknowledged writes that could not be read again',
    cells.some(({ isFlagged }) => isFlagged) && `${FLAGGED}: in some trials, ${formatFlag('load_behind')}`,
    cells.some(({ leaderless }) => leaderless) &&
      `${NO_LEADER_MARK}: has no leader, so the fault hit one of its nodes`,
  ].filter((line) => typeof line === 'string');
}

/** Says what the matrix shows: its worst fault, and with several systems also their commonest one, and who lost writes. */
export function matrixFindings(matrix: Matrix): string[] {
  const systems = matrix.rows.filter(({ specialFault }) => !specialFault);
  if (systems.length < MIN_SYSTEMS_FOR_SUMMARY) return [worstFaultSentence(matrix)];
  const cells = cellsOf(matrix);
  const losing = new Set(cells.filter((one) => lostWrites(one) > 0).map(({ system }) => system));
  const unfinished = withoutEnd(cells);
  const plainest = systems
    .flatMap((row) => row.cells.filter((_, i) => matrix.columns[i]!.isUsual).filter(isCell))
    .filter(({ fault }) => !isHandover(fault))
    .sort((a, b) => lossPosition(a)! - lossPosition(b)!)[0];
  const sentences = [
    worstFaultSentence(matrix),
    plainest && faultSentence(matrix, plainest),
    losing.size > 0 && `${losing.size} of ${systems.length} systems lost writes: ${[...losing].join('; ')}.`,
    unfinished.length > 0 &&
      `In ${unfinished.length} of ${cells.length} cells, a run ${MEASURES.disruption_s.bound?.why}.`,
  ];
  return sentences.flatMap((sentence) => sentence || []);
}

function worstFaultSentence(matrix: Matrix): string {
  return faultSentence(matrix, cellsOf(matrix).toSorted(worstFirst)[0]!);
}

/** Tells the worst and the best system under the fault of this cell. */
function faultSentence(matrix: Matrix, cell: Cell): string {
  const column = matrix.rows.map(({ cells }) => cells.indexOf(cell)).find((index) => index >= 0)!;
  const sameFault = matrix.rows
    .map(({ cells }) => cells[column]!)
    .filter(isCell)
    .filter(({ heading }) => heading === cell.heading)
    .sort(worstFirst);
  const [worst, best] = [sameFault[0]!, sameFault.at(-1)!];
  const words = (one: Cell) =>
    `${one.system}${one.target_role === worst.target_role ? '' : ` (${onRole(one.target_role)})`}: ${formatMeanOutcome(one)}`;
  const fault = joinWithCommas(faultOnRole(worst), worst.setting);
  const told = [...new Set([worst, best])];
  const hasOneSystem = cellsOf(matrix).every(({ system }) => system === worst.system);
  const outcomes = hasOneSystem ? `: ${formatMeanOutcome(worst)}` : `. ${told.map(words).join('; ')}`;
  return `${fault}${outcomes}${formatMeanTrials(told)}.`;
}
