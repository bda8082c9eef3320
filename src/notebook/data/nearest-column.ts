import { closestName } from '../../common/errors.js';

/** Returns the column that was probably meant. A name often lacks only its unit, as `p99` does. */
export function nearestColumn(name: string, columns: readonly string[]): string | undefined {
  return columns.find((column) => column.startsWith(`${name}_`)) ?? closestName(name, columns);
}
