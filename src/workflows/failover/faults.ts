import type { StackDescription } from '../../../collect/model/stack.js';
import { scenarioOfFault } from '../../../collect/stacks/fields.js';
import { counted } from '../../common/counted.js';
import { unknownName } from '../../common/errors.js';
import { LEADER_LOSSES, LOSS_NAMES, LOSS_OPTIONS, lossNamed } from '../../format/failover/losses.js';

/** The option --faults. */
export type FaultChoice = readonly string[] | 'all' | undefined;

/** Returns the chosen faults of the toolkit, in their usual order. Default: the five ways to lose the leader. */
export function chosenLosses(choice: FaultChoice) {
  if (!choice || choice === 'all') return choice ? LOSS_NAMES : LEADER_LOSSES;
  const unknown = choice.length === 0 ? '' : choice.find((name) => !lossNamed(name));
  if (unknown !== undefined) throw unknownName('fault', unknown, LOSS_OPTIONS);
  return LOSS_NAMES.filter((loss) => choice.map(lossNamed).includes(loss));
}

/** Returns the scenarios of the chosen faults of clusters that their owner runs. Default: all. */
export function chosenOwnFaults(choice: FaultChoice, stacks: readonly StackDescription[]): string[] {
  const known = [
    ...new Set(stacks.flatMap(({ cluster }) => cluster!.faults.map(({ scenario }) => scenario))),
  ];
  if (!choice || choice === 'all') return known;
  const unknown = choice.length === 0 ? '' : choice.find((name) => !known.includes(scenarioOfFault(name)));
  if (unknown !== undefined) throw unknownName('fault', unknown, known);
  return known.filter((name) => choice.map(scenarioOfFault).includes(name));
}

/** Says what is going to be done to a cluster that its owner runs. */
export function intentWords(
  { label, cluster, hasLeader }: StackDescription,
  scenarios: readonly string[],
  trials: number,
): string {
  const faults = cluster!.faults.filter(({ scenario }) => scenarios.includes(scenario));
  const lines = faults.map(({ label, hasLift, hasConfirm }) => {
    const doubt = hasLeader || hasConfirm ? '' : '. Nothing can confirm it, so it passes no gate';
    return `  ${label}, ${counted(trials, 'time')}${hasLift ? ', and lifted after each' : ''}${doubt}`;
  });
  const keys = `writes keys that begin with fo and 10 random characters, and ${cluster!.removesKeys ? 'removes them' : 'leaves them there'}`;
  return [
    `${label}: these faults hit the real cluster ${cluster!.name}:`,
    ...lines,
    `Its file runs with your rights and your environment. Each run ${keys}.`,
  ].join('\n');
}
