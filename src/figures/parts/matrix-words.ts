import { outageOf, worstFirst } from '../../results/derived/impacts.js';
import type { Cell } from './comparison.js';
import { meanOutcomeWords, trialsWordsOf } from './impact-words.js';
import { cellsOf, isCell, type Matrix, type MatrixRow } from './matrix.js';
import { commaList, faultOnRole, onRole } from './words.js';

const NO_LEADER_MARK = '*';

const isOpenLoop = (matrix: Pick<Matrix, 'rows'>) => cellsOf(matrix)[0]!.estimates.downtime_s !== undefined;

/** Returns the name of a row's system, with the mark that `matrixNotes` explains. */
export function systemText({ system, leaderless }: MatrixRow): string {
  return `${system}${leaderless ? NO_LEADER_MARK : ''}`;
}

/** Such as `Downtime after a fault on the leader`. */
export function matrixHeading(matrix: Pick<Matrix, 'rows'>): string {
  const withLeader = cellsOf(matrix).filter(({ leaderless }) => !leaderless);
  const [role = 'node', ...otherRoles] = new Set(withLeader.map(({ target_role }) => target_role));
  const measure = isOpenLoop(matrix) ? 'Downtime' : 'Longest time without an answer';
  return `${measure} after a fault${otherRoles.length === 0 ? ` ${onRole(role)}` : ''}`;
}

/** Returns a line for each kind of mark that the matrix has. */
export function matrixNotes(matrix: Pick<Matrix, 'rows'>): string[] {
  const cells = cellsOf(matrix);
  const lossy = cells.filter(({ words }) => words.lost);
  const inTrials = lossy.some(({ runs }) => runs.length > 1)
    ? ', summed over the trials; in how many of them'
    : '';
  return [
    isOpenLoop(matrix)
      ? 'Area: requests not served within 1 s (0 to 100 %), over time'
      : 'Area: trials that had no answer for so long (0 to 100 %)',
    `Number: the area, ${trialsWordsOf(cells)}${cells.some(({ words }) => words.range) ? '; beside it their range' : ''}`,
    cells.some((one) => outageOf(one)!.lower_bound) && '≥: a run ended before service was back',
    lossy.length > 0 && `lost: acknowledged writes that are gone${inTrials}`,
    cells.some(({ leaderless }) => leaderless) &&
      `${NO_LEADER_MARK}: has no leader, so the fault hit one of its nodes`,
  ].filter((line) => typeof line === 'string');
}

/** Says what the matrix shows, in whole sentences. */
export function matrixCaption(matrix: Matrix): string {
  const cells = cellsOf(matrix);
  const [worst] = cells.toSorted(worstFirst) as [Cell];
  const column = matrix.rows.map(({ cells }) => cells.indexOf(worst)).find((index) => index >= 0)!;
  const sameFault = matrix.rows
    .map(({ cells }) => cells[column]!)
    .filter(isCell)
    .filter(({ heading }) => heading === worst.heading);
  const best = sameFault.toSorted(worstFirst).at(-1)!;
  const words = (one: Cell) =>
    `${meanOutcomeWords(one)} with ${one.system}${one.target_role === worst.target_role ? '' : ` (${onRole(one.target_role)})`}`;
  const fault = commaList(faultOnRole(worst), worst.setting);
  if (best === worst)
    return `${fault}: ${cells.every(({ system }) => system === worst.system) ? meanOutcomeWords(worst) : words(worst)} (${trialsWordsOf([worst])}).`;
  return `${fault}: ${words(worst)}; ${words(best)} (${trialsWordsOf([worst, best])} each).`;
}
