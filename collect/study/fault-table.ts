// The faults that a study can hold steady. `collect/faults/` injects them.

import { UserError, unknownName } from '../../src/common/errors.js';
import { kindLabelled } from '../../src/vocabulary/fault-labels.js';
import { FAULTS, type FaultKind } from '../../src/vocabulary/faults.js';
import { displayName, SEVERITY_LIMITS } from '../../src/vocabulary/severity-units.js';
import { MECHANICS } from '../faults/index.js';
import type { System } from '../model/system.js';
import { parseBitRate } from '../reading/normalize-input.js';

/** `node` is the first node of a system without a leader. */
export type Role = 'leader' | 'follower' | 'node';

export interface FaultLevel {
  readonly kind: StudyFaultKind;
  /** In the unit of the fault. */
  readonly amount?: number;
  /** In place of an amount: a fraction of what the node normally uses. */
  readonly share?: number;
  /** The only role that it hits. Default: each role. */
  readonly target?: 'leader' | 'follower';
}

export interface StudyFault extends FaultLevel {
  readonly role: Role;
}

interface Entry {
  /** The level if the user names none. */
  readonly defaultLevel?: Omit<FaultLevel, 'kind'>;
  /** What a percentage is of. Default: a level must be an amount. */
  readonly fractionOf?: 'cpus' | 'MB';
  /** Whether it leaves nothing behind, so that it can be switched on for one slice of the baseline's cluster. */
  readonly isSwitched?: true;
  /** Default: both roles. A leader that is taken away gives an outage, and no rate. */
  readonly onlyOn?: 'leader' | 'follower';
  /** The start of its scenarios' names. Default: its kind. */
  readonly stem?: string;
}

const ENTRIES = {
  // hogs load the whole host. Their runs are stored with the role that 2022 gave them
  'cpu-contention': { defaultLevel: { amount: 3 }, isSwitched: true, onlyOn: 'leader', stem: 'slow-cpu' },
  'cpu-contention-host': { defaultLevel: { amount: 3 }, isSwitched: true },
  'cpu-contention-pinned': { defaultLevel: { amount: 3 }, isSwitched: true },
  'cpu-limit': { defaultLevel: { amount: 0.1 }, fractionOf: 'cpus', isSwitched: true },
  'memory-limit': { defaultLevel: { share: 0.5 }, fractionOf: 'MB', stem: 'memory' },
  'network-delay': { defaultLevel: { amount: 10 } },
  'network-jitter': { defaultLevel: { amount: 10 } },
  'network-loss': { defaultLevel: { amount: 5 } },
  'network-rate': { defaultLevel: { amount: 100_000 } },
  'disk-throttle': { defaultLevel: { amount: 100_000 } },
  'disk-delay': { defaultLevel: { amount: 10 } },
  'disk-slow': { defaultLevel: { amount: 20 } },
  crash: { onlyOn: 'follower' },
  pause: { onlyOn: 'follower' },
  'network-cut': { onlyOn: 'follower' },
} as const satisfies Partial<Record<FaultKind, Entry>>;

export type StudyFaultKind = keyof typeof ENTRIES;
export const STUDY_FAULTS: Record<StudyFaultKind, Entry> = ENTRIES;

/** Parses `disk-throttle`, `network-delay:100` or `memory-limit:50%`. */
export function parseFaultLevel(text: string): FaultLevel {
  const [name = '', level] = text.split(/:(.*)/);
  const kinds = Object.keys(ENTRIES) as StudyFaultKind[];
  const kind = kinds.find((known) => known === name || known === kindLabelled(name));
  if (!kind) throw unknownName('fault for a study', name, kinds);
  const { defaultLevel, fractionOf } = STUDY_FAULTS[kind];
  const { unit } = FAULTS[kind];
  if (level === undefined) return { kind, ...defaultLevel };
  if (!unit) throw new UserError(`${text}: ${kind} has no level, so write ${kind}`);
  const value = parseAmount(fractionOf || unit === 'percent' ? level.replace(/%$/, '') : level, unit);
  const isPercentage = fractionOf !== undefined && level.endsWith('%');
  const { min = 0, max, isInteger = false } = isPercentage ? { max: 100 } : SEVERITY_LIMITS[unit];
  if (value > 0 && value >= min && value <= max && (!isInteger || Number.isInteger(value)))
    return isPercentage ? { kind, share: value / 100 } : { kind, amount: value };
  throw new UserError(
    `${text}: expected a positive number of ${displayName(unit)} from ${SEVERITY_LIMITS[unit].min ?? 0} to ${SEVERITY_LIMITS[unit].max}, without another unit${fractionOf ? ', or a percentage of fault-free usage such as 50%' : ''}`,
  );
}

function parseAmount(text: string, unit: string): number {
  const bitRate = unit === 'bytes_per_s' ? parseBitRate(text) : undefined;
  return (
    bitRate ?? Number(text.toLowerCase().endsWith(unit.toLowerCase()) ? text.slice(0, -unit.length) : text)
  );
}

export function formatFaultLevel({ kind, amount, share }: FaultLevel): string {
  if (share !== undefined) return `${kind}:${Number((100 * share).toPrecision(12))}%`;
  return amount === undefined ? kind : `${kind}:${amount}`;
}

export const hasHogs = ({ kind }: FaultLevel): boolean => FAULTS[kind].unit === 'burners';

/** Nodes on hosts share no machine, so there the hogs of a study hit the host of one node. */
export function onOwnHost(level: FaultLevel): FaultLevel {
  return level.kind === 'cpu-contention' ? { ...level, kind: 'cpu-contention-host' } : level;
}

/** Puts each fault on the roles that the system has. An injector that costs time by itself also gets its zero level. */
export function onRoles(levels: readonly FaultLevel[], { can }: System): StudyFault[] {
  const zeroLevels = levels.flatMap(({ kind, target }) => {
    const amount = FAULTS[kind].zeroLevelSeverity;
    return amount === undefined ? [] : { kind, amount, target };
  });
  const faults = [...levels, ...zeroLevels].flatMap(({ target, ...level }) => {
    const onlyOn = target ?? STUDY_FAULTS[level.kind].onlyOn;
    // the evidence of a network fault is measured between two nodes
    const needsPeers = (role: Role) => role === 'follower' || MECHANICS[level.kind].needs.includes('network');
    return (onlyOn ? [onlyOn] : (['leader', 'follower'] as const))
      .filter((role) => can('peers') || !needsPeers(role))
      .map((role): StudyFault => ({ ...level, role: can('leader') ? role : 'node' }));
  });
  return [...new Map(faults.map((fault) => [JSON.stringify(fault), fault])).values()];
}
