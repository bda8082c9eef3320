/** The headings that the report's tables had in earlier releases, by table and by today's heading. */
const RELEASED_HEADINGS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  setting: { item: 'what' },
  faults: { target: 'on the', operation: 'of' },
  performance: { configuration: 'setting', operation: 'of' },
  recovery: { target: 'on the' },
  severities: {
    target: 'on the',
    'duration, s': 'for, s',
    'reads late afterwards': 'reads late after the lift',
    'writes late afterwards': 'writes late after the lift',
    'requests late afterwards': 'requests late after the lift',
  },
  'known-bugs': { 'affected versions': 'in dqlite' },
  claims: { metric: 'of' },
  runs: { target: 'on the' },
};

/** Returns the header of a table's CSV download. Scripts read it, so it keeps the released names. */
export function csvHeader(tableId: string, headings: readonly string[]): string[] {
  return headings.map((heading) => RELEASED_HEADINGS[tableId]?.[heading] ?? heading);
}
