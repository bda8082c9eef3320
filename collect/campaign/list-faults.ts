import { Help } from 'commander';
import { typedName } from '../../src/vocabulary/fault-labels.js';
import { FAULT_KINDS, FAULTS } from '../../src/vocabulary/faults.js';
import type { RuntimeName } from '../../src/vocabulary/runtimes.js';
import { displayName, SEVERITY_UNITS } from '../../src/vocabulary/severity-units.js';
import { MECHANICS } from '../faults/index.js';
import type { StackDescription } from '../model/stack.js';
import { faultObstaclesOf } from '../planning/obstacles.js';
import { loadScenario, scenarioNames } from '../reading/read-scenario.js';
import { RUNTIME_KINDS } from '../runtimes/index.js';

/** The command prints this note after the list of faults, because users may search the list for a fault that changes the clock. */
export const NO_CLOCK_FAULT_NOTE =
  'No fault sets the clock of a single node, because all nodes on a machine share the clock of its kernel. Time namespaces cannot fake it, because they only change the clocks that count from the start of the machine. libfaketime has no effect on Go programs, because they do not ask the C library for the time.';

const help = new Help();
const INDENT = '    ';

/** Describes every kind of fault, its needs, and whether this machine can inject it into dqlite, or into each of the stacks. */
export async function listFaults(
  runtime: RuntimeName,
  width = Number.POSITIVE_INFINITY,
  stacks: readonly StackDescription[] = [],
): Promise<string> {
  const instance = RUNTIME_KINDS[runtime].open(`list-${process.pid}`, () => {});
  const scenarios = scenarioNames().map((one) => loadScenario(one));
  let text = '';
  for (const kind of FAULT_KINDS) {
    const { about, label, unit } = FAULTS[kind];
    const { needs, needsClientWorkload } = MECHANICS[kind];
    const faultsOfKind = scenarios.flatMap(({ faults }) => faults).filter((fault) => fault.kind === kind);
    const severities = new Set(faultsOfKind.flatMap(({ severity }) => severity ?? []));
    const list = [...severities].sort((a, b) => a - b).join(', ');
    const obstacles: string[] = [];
    for (const capability of needs) obstacles.push((await instance.whyUnavailable(capability)) ?? '');
    const reasons = [...new Set(obstacles)].filter(Boolean).join('; ');
    const verdicts = stacks.map((stack) => {
      const refusals = faultObstaclesOf(kind, { release: stack.database, stack });
      return refusals.join('; ') || `available here for ${stack.label}`;
    });
    const lines = [
      `${kind}: ${about}`,
      typedName(label) !== kind && `scenarios may call it ${typedName(label)}, as figures do`,
      unit && `severity in ${displayName(unit)}: ${SEVERITY_UNITS[unit]}${list && `; scenarios use ${list}`}`,
      `needs ${[...needs, ...(needsClientWorkload ? ['workload: registers, lists or reads'] : [])].join(', ')}`,
      ...(reasons ? [`not available here: ${reasons}`] : stacks.length > 0 ? verdicts : ['available here']),
    ].flatMap((line) => (line ? help.boxWrap(line, width - INDENT.length).split('\n') : []));
    text += `${lines.join(`\n${INDENT}`)}\n`;
  }
  return text;
}
