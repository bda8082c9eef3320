import { ednText } from '../../consistency/jepsen/edn.js';
import type { HistoryEvent } from '../../consistency/jepsen/events.js';
import { KILLS, NEMESIS_FAULTS } from '../../vocabulary/nemesis.js';

export interface NemesisFault {
  readonly kind: string;
  readonly injection: HistoryEvent;
  /** Missing if the fault was never lifted. */
  lift?: HistoryEvent;
}

/** Finds the faults among the events of a nemesis, in the order in which they began. Also returns the actions that it cannot place. */
export function faultsOf(events: readonly HistoryEvent[]) {
  const actions = completedActions(events);
  const names = new Set(actions.map(({ f }) => f!));
  const faults: NemesisFault[] = [];
  const open = new Map<string, NemesisFault>();
  const unknownActions = new Set<string>();
  for (const action of actions) {
    const meaning = meaningOf(action.f!, names);
    if (!meaning) {
      // Jepsen's clock nemesis measures the clocks between its faults
      if (!action.f!.startsWith('check-')) unknownActions.add(action.f!);
      continue;
    }
    const [step, name] = meaning;
    const fault = open.get(name);
    if (step === 'lift') {
      // a test ends by lifting every fault, whether or not it is there
      if (fault) fault.lift = action;
      open.delete(name);
    } else if (!fault) {
      faults.push({ kind: kindOf(name, action), injection: action });
      open.set(name, faults.at(-1)!);
    }
  }
  return { faults, unknownActions: [...unknownActions] };
}

/** An action has two events, its call and its end, and is only sure to have happened at the second. A lone event counts too. */
function completedActions(events: readonly HistoryEvent[]): HistoryEvent[] {
  const named = events.filter(({ f }) => f !== undefined);
  const actions: HistoryEvent[] = [];
  for (let i = 0; i < named.length; i++) actions.push(named[named[i + 1]?.f === named[i]!.f ? ++i : i]!);
  return actions.filter(({ type }) => type !== 'fail');
}

/**
 * Tells whether an action injects or lifts, and the name that the two actions of a pair share. Each test names its actions freely, so this
 * goes by custom. `:start` begins a fault, unless the test has `:kill`: then it starts the node again.
 */
function meaningOf(f: string, names: ReadonlySet<string>): ['inject' | 'lift', string] | undefined {
  const [, verb, rest = ''] = /^([a-z]+)(-.+)?$/.exec(f.replace(/^(.+)-(start|stop)$/, '$2-$1')) ?? [];
  const object = rest.slice(1);
  const killing = KILLS.map((one) => one + rest).find((one) => names.has(one));
  if (KILLS.includes(verb!)) return ['inject', f];
  switch (verb) {
    case 'pause':
    case 'partition':
      return ['inject', verb === 'partition' ? verb : f];
    case 'resume':
      return ['lift', `pause${rest}`];
    case 'restart':
    case 'recover':
      return killing ? ['lift', killing] : undefined;
    case 'start':
      return killing ? ['lift', killing] : ['inject', object];
    case 'stop':
      return ['lift', object];
    case 'heal':
      return ['lift', 'partition'];
    case 'bump':
    case 'strobe':
      return ['inject', 'clock'];
    case 'reset':
      return object === '' || object === 'clock' ? ['lift', 'clock'] : undefined;
    default:
      return undefined;
  }
}

function kindOf(name: string, { value }: HistoryEvent): string {
  // a plain `:start` does not say what it starts, but Jepsen's partitioner answers with the links that it cut
  if (name === '') return /isolated|Cut off/.test(ednText(value)) ? 'partition' : 'nemesis';
  const verb = name.split('-')[0]!;
  return Object.hasOwn(NEMESIS_FAULTS, verb) ? NEMESIS_FAULTS[verb]! : name;
}
