// A throughput may be in bytes or bits per second instead of requests.

const DATA_RATE =
  /(?<![a-z])(?:[kmg]i?b(?:its?|ytes?)?|bytes|bits)(?:ps|(?:\/|[_ ](?:per[_ ])?)s(?:ec(?:ond)?)?)(?![a-z])/i;

/** Returns the unit that all headings have, such as `MB/s` for `sent_MBps`. */
export function dataRateUnit(columns: readonly { heading: string }[]): string | undefined {
  const units = columns.map(({ heading }) => DATA_RATE.exec(heading)?.[0].replace(/ps$|[/_ ].*/i, '/s'));
  return new Set(units).size === 1 ? units[0] : undefined;
}
