// Refuses values that a logarithmic scale cannot show.

import { UserError } from '../../common/errors.js';
import type { DrawnRows } from './drawn-rows.js';
import { numberOf } from './encoding.js';

/** @throws UserError if a value is 0, negative or infinite */
export function requireLogValues(field: string, column: readonly unknown[]): void {
  const isInvalid = (value: unknown): boolean => numberOf(value ?? null) <= 0 || value === Infinity;
  const invalidCount = column.filter(isInvalid).length;
  if (invalidCount === 0) return;
  throw new UserError(
    `${field} is 0, negative or infinite in ${invalidCount} of ${column.length} rows\nA logarithmic scale cannot show these rows: leave them out, or use scale: 'linear'`,
  );
}

/** Checks the aggregates, such as means, of each channel that has a logarithmic scale. */
export function requireLogAggregates(rows: DrawnRows): void {
  for (const channel of [rows.x, rows.y, rows.color]) {
    if (channel?.scale !== 'log' || !channel.aggregate) continue;
    const aggregates = rows.values.map((row) => row[channel.field]);
    requireLogValues(channel.field, aggregates);
  }
}
