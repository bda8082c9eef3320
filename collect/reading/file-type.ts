import { parseYaml } from '../../src/common/parse-yaml.js';

const SCENARIO_FIELDS = ['workload', 'question', 'fault'];
const STUDY_FIELDS = [
  'systems',
  'kind',
  'trials',
  'crash',
  'curve',
  'write_curve',
  'preload',
  'cpus',
  'dqlite',
];

/** Tells a scenario from a study by the fields that only one of them has. Undefined if the file has none, or is not YAML. */
export function experimentTypeOf(text: string): 'scenario' | 'study' | undefined {
  let fields: { faults?: unknown };
  try {
    fields = Object(parseYaml(text.replaceAll('\u00a0', ' ')));
  } catch {
    return undefined; // the reader of either type says what is wrong
  }
  const names = Object.keys(fields).map((name) => name.toLowerCase());
  if (SCENARIO_FIELDS.some((name) => names.includes(name))) return 'scenario';
  const hasShortFaults = [fields.faults].flat().some((fault) => typeof fault === 'string');
  return hasShortFaults || STUDY_FIELDS.some((name) => names.includes(name)) ? 'study' : undefined;
}
