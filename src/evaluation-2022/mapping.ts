import type { Row } from '../dataset/schema.js';
import { FAULTS_OF_2022 } from './faults.js';

const BASELINE = {
  workload: 'write100-then-read',
  driver_node: 'raft1',
  driver_role: 'leader',
  runtime: 'compose',
  scenario: 'baseline',
  fault: 'none',
  target_role: 'none',
  severity: null,
  severity_unit: null,
  workers: 9,
  duration_s: 60,
} as const;

type Settings = Pick<Row<'runs'>, keyof typeof BASELINE> & Partial<Row<'runs'>>;

/** Returns the settings of a run of the 2022 evaluation by the name of its folder, such as `baseline/4_thread`. */
export function mapping2022(name: string): Settings | undefined {
  const workers = /^baseline\/(\d+)_thread$/.exec(name)?.[1];
  if (workers) return { ...BASELINE, workers: Number(workers) };
  for (const [scenario, { folder, ...fault }] of Object.entries(FAULTS_OF_2022)) {
    const match = folder.exec(name);
    if (!match) continue;
    const { severity = fault.severity, node = fault.target_node } = match.groups ?? {};
    return { ...BASELINE, scenario, ...fault, severity: Number(severity), target_node: node, inject_at_s: 0 };
  }
  return undefined;
}
