import { published } from '../results/derived/published.js';
import type { Origins } from '../results/performance/names.js';
import { formatFaultVariant } from '../vocabulary/fault-labels.js';
import { faultDescription, severityWords } from '../vocabulary/faults.js';

/** Texts that the plots of 0.5.0 had for the values of 2022. The option `labels` accepts them, and they change nothing. */
export function formerLabels(rowLabels: readonly string[] = []): string[] {
  const ofFaults = published().flatMap((value) => {
    const level = severityWords({ ...value, severity_unit: faultDescription(value.fault)?.unit ?? null });
    const name = formatFaultVariant({ ...value, node_address: 'goes' });
    return [level, `${name}, ${level}`, ...rowLabels.map((label) => `${label} (2022: ${level})`)];
  });
  return ['2022', ...new Set(ofFaults)];
}

/** The shipped study of 0.5.0 had other amounts for these limits. The keys are today's. */
const FORMER_STUDY_LEVELS: Readonly<Record<string, readonly string[]>> = {
  'memory-leader 60': ['54', '75 % = 54 MB'],
  'memory-leader 40': ['36', '50 % = 36 MB'],
  'cpu-limit-follower 0.1': ['0.096', '25 % = 0.096 CPU'],
};

export const formerStudyLevels = (scenario: string, severity: number): readonly string[] =>
  FORMER_STUDY_LEVELS[`${scenario} ${severity}`] ?? [];

/** Up to 0.6.0, the version of a system came after its settings, and a machine had its stored name. */
export function formerSystemLabel(label: string, machine = ''): string {
  return label.replace(/ (\d\S*) \((.*)\)$/, ', $2 $1').replace(/machine [A-Z]\b/, () => machine);
}

/** Up to 0.7.0, a label named its campaign only if another campaign had the same configuration. */
export function withoutCampaignNames<T extends Origins>(items: readonly T[]): T[] {
  return items.map((item) => ({ ...item, origin: item.keyOrigin }));
}
