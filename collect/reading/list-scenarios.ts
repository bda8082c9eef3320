import { Help } from 'commander';
import {
  builtInFileNames,
  loadScenario,
  ROLES,
  SCENARIOS_LOST_LEADER,
  scenarioNames,
} from './read-scenario.js';

/** The scenarios that most people need, under their headings. */
const MAIN_SCENARIOS: Readonly<Record<string, readonly string[]>> = {
  'The leader is lost:': SCENARIOS_LOST_LEADER,
  'No fault:': ['baseline'],
  'A node is slow:': ['network-delay', 'network-loss', 'disk-throttle', 'cpu-limit-leader'],
  'All nodes are hit:': ['rolling-restart', 'power-cut'],
};

export const MAIN_NAMES = Object.values(MAIN_SCENARIOS).flat();

/** A scenario is under the first heading whose pattern matches its name. */
const HEADINGS: readonly (readonly [heading: string, pattern: RegExp])[] = [
  ['The leader is lost:', /^lost-leader\//],
  ['All nodes are hit:', /^all-nodes\//],
  ['No fault:', /^(baseline|capacity)/],
  [
    'Settings of clients and nodes:',
    /^(policy|settings|busy-timeout)|^[^/]*(-client-|-closed$|-timeouts$|-retries)/,
  ],
  ['Nodes end or freeze:', /^(all-stopped|close|crash|flapping-pause|pause|power|quorum|shutdown|stop)/],
  ['Network:', /^(network|partition|flapping|silent-loss)/],
  ['CPU, memory and disk:', /^(busy|cpu|memory|disk)/],
  ['Maintenance:', /^(join|remove|replace|rolling|transfer|upgrade)/],
  ['From mild to hard:', /^sweep-/],
  ['Transactions over several lists:', /^lists-/],
  ['Databases compared:', /^databases\//],
  ['Known bugs of dqlite:', /^known\//],
  ['The 2022 evaluation, with the client:', /^reproduce\//],
  ['The 2022 evaluation, with the 2022 benchmark:', /^2022\//],
  ['For data/reference and archived datasets:', /^reference\//],
  ['Others:', /^/],
];

const help = new Help();
const ROLES_NOTE =
  '* Hits the leader and a follower, in separate runs. For one of them, add -leader or -follower to the name.';

/** Lists the scenarios that most people need. */
export function listMainScenarios(width?: number): string {
  const names = new Set(scenarioNames());
  const more = foldedNames(names).length - MAIN_NAMES.length;
  return `${formatGroups(Object.entries(MAIN_SCENARIOS), names, width)}--list --all shows ${more} more scenarios.\n`;
}

/** Lists all scenarios by their subject. */
export function listAllScenarios(width?: number): string {
  const names = new Set(scenarioNames());
  const folded = foldedNames(names);
  const headingOf = (name: string) => HEADINGS.find(([, pattern]) => pattern.test(name))![0];
  const groups = HEADINGS.map(
    ([heading]) => [heading, folded.filter((one) => headingOf(one) === heading)] as const,
  );
  return formatGroups(groups, names, width);
}

/** Lists every name at the start of a line of its own, for programs. */
export function listScenarioNames(): string {
  const names = scenarioNames();
  const width = Math.max(...names.map((name) => name.length));
  return names.map((name) => `${name.padEnd(width)}  ${loadScenario(name).question}\n`).join('');
}

/** Returns the names that the scenario has for each role, such as `pause-leader`. Empty unless it has one for every role. */
function namesForRoles(name: string, names: ReadonlySet<string>): string[] {
  const variants = ROLES.map((role) => `${name}-${role}`);
  return variants.every((one) => names.has(one) && !builtInFileNames().includes(one)) ? variants : [];
}

function foldedNames(names: ReadonlySet<string>): string[] {
  const variants = new Set([...names].flatMap((name) => namesForRoles(name, names)));
  return [...names].filter((name) => !variants.has(name));
}

function formatGroups(
  groups: readonly (readonly [heading: string, names: readonly string[]])[],
  names: ReadonlySet<string>,
  width = Number.POSITIVE_INFINITY,
): string {
  const termOf = (name: string) => (namesForRoles(name, names).length > 0 ? `${name} *` : name);
  const blocks = groups
    .filter(([, members]) => members.length > 0)
    .map(([heading, members]) => {
      const termWidth = Math.max(...members.map((name) => termOf(name).length));
      const indent = ' '.repeat(termWidth + 4);
      const lines = members.map((name) => {
        const question = help.boxWrap(
          loadScenario(name).question,
          Math.max(width - indent.length, help.minWidthToWrap),
        );
        return `  ${termOf(name).padEnd(termWidth)}  ${question.replaceAll('\n', `\n${indent}`)}`;
      });
      return [heading, ...lines].join('\n');
    });
  return `${[...blocks, help.boxWrap(ROLES_NOTE, width)].join('\n\n')}\n`;
}
