/** Short names of the sections, so that the contents fit on one line. */
const LABELS: Readonly<Record<string, string>> = {
  own: 'SQL',
  faults: 'Ratios',
  figures: 'Main plots',
  viewer: 'Single runs',
  systems: 'Outage matrix',
  all: 'All requests',
  recovery: 'Downtime',
  series: 'Time series',
  'stated-outages': 'Outages',
  consistency: 'Consistency',
  more: 'Figures',
  performance: 'Performance',
  severities: 'Severity',
  writes: '2022 writes',
  runs: 'Every run',
  setting: 'Setup',
  published: '2022 plots',
  claims: '2022 claims',
};

export function contentsOf(sectionIds: readonly string[]): { id: string; label: string }[] {
  return sectionIds.map((id) => ({ id, label: LABELS[id] ?? id }));
}
