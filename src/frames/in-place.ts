import type { DataFrame, Series } from 'danfojs-node';
import { contentOf, type FrameOrSeries, type Label, takeOver } from './cells.js';
import { warnOnce } from './warnings.js';

/** These methods also have `inplace` in pandas, and there they change the frame of a column. */
const AS_IN_PANDAS = ['fillNa', 'replace'];

const framesByColumn = new WeakMap<FrameOrSeries, DataFrame>();

/** Remembers that a Series is a column of `frame`, so that a change in place reaches the frame. */
export function linkToFrame(column: Series, frame: DataFrame): Series {
  framesByColumn.set(column, frame);
  return column;
}

/** Whether the frame still has the values and labels that the column was taken with. */
function isCurrent(column: FrameOrSeries, frame: DataFrame): boolean {
  const { columns, cells } = contentOf(frame);
  return (
    cells[columns.indexOf(column.columns[0]!)] === contentOf(column).cells[0] &&
    column['$index'].every((label: Label, row: number) => label === frame['$index'][row])
  );
}

/** Implements the option `inplace`: `target` takes over the content of `result`, and passes it on to the frame whose column it is. */
export function changeInPlace(target: FrameOrSeries, result: FrameOrSeries, method: string): void {
  const frame = framesByColumn.get(target);
  const reachesFrame = frame && AS_IN_PANDAS.includes(method) && isCurrent(target, frame);
  const name = target.columns[0]!;
  takeOver(target, result);
  if (!frame) return;
  if (!reachesFrame) {
    framesByColumn.delete(target);
    warnOnce(
      'column without its frame',
      `${method} in place changes only this Series, and not the frame that ${name} came from\nTo change the frame, write frame['${name}'] = …, or call a method of the frame. To change only the Series, take a .copy() first`,
    );
    return;
  }
  frame.addColumn(name, target as Series, { inplace: true });
  // the column shares its values with the frame again, so that the next change also reaches the frame
  takeOver(target, frame['$getColumnData'](name), result);
}
