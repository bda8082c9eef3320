// The keys of `\figvalue`. They consist of what was configured, never of what was measured or of a user's labels, so they outlast both.

import { counted } from '../../../common/counted.js';
import { groupBy } from '../../../common/group.js';
import type { Configuration } from '../../../results/derived/configurations.js';
import { combinationNames } from '../../../results/derived/systems.js';
import { namedRole } from '../../../results/performance/names.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { formatFault, formatFaultVariant } from '../../../vocabulary/fault-labels.js';
import { NO_FAULT } from '../../../vocabulary/faults.js';

type Keyed = Configuration & Partial<Pick<ConfigurationSummary, 'kind' | 'keyOrigin' | 'variant'>>;
type KeyPart = (item: Keyed) => string | null | undefined;

/** Follows the name of a measure whose value leaves out runs, so that it cannot pass for that of all. */
export const SOME_TRIALS = '-in-some-trials';

const SYSTEM_PARTS: readonly KeyPart[] = [
  (item) => item.database,
  (item) => item.debian_release,
  (item) => item.keyOrigin,
];

const DETAIL_PARTS: readonly KeyPart[] = [
  loadPart,
  workersPart,
  (item) => item.variant,
  (item) => item.workload,
  (item) => item.scenario,
  (item) => item.database_label,
  (item) => item.campaign,
];

/** Returns a key such as `etcd/leader/cpu-limit-0.1` for each configuration. Only its operation types share it. */
export function configurationKeys<T extends Keyed>(all: readonly T[], withLoad = false): Map<T, string> {
  const mainParts = [
    ...distinguishing([...SYSTEM_PARTS, combinationNames(all)], all),
    namedRole,
    faultPart,
    ...(withLoad ? [loadPart] : []),
  ];
  const keys = new Map<T, string>();
  for (const similar of groupByKey(all, mainParts)) {
    const parts = distinguishing([...DETAIL_PARTS, ...settingParts(similar)], similar);
    // names that differ only in punctuation or case are numbered
    for (const tied of groupByKey(similar, parts))
      for (const [i, item] of tied.entries())
        keys.set(item, keyOf(item, [...mainParts, ...parts]) + (tied.length > 1 ? `/${i + 1}` : ''));
  }
  return keys;
}

/** Keeps only characters that have no special meaning in LaTeX. */
export function keyText(text: string): string {
  const words = text
    .toLowerCase()
    .replaceAll('%', 'pct')
    .match(/[\p{L}\p{N}.]+/gu);
  return words?.join('-') ?? '';
}

/** The parts that tell more configurations apart than the parts before them. */
function distinguishing(candidates: readonly KeyPart[], all: readonly Keyed[]): KeyPart[] {
  if (all.length < 2) return [];
  const countKeys = (parts: readonly KeyPart[]) => new Set(all.map((item) => keyOf(item, parts))).size;
  const needed: KeyPart[] = [];
  for (const part of candidates) if (countKeys([...needed, part]) > countKeys(needed)) needed.push(part);
  return needed;
}

function groupByKey<T extends Keyed>(all: readonly T[], parts: readonly KeyPart[]): T[][] {
  return [...groupBy(all, (item) => `${keyOf(item, parts)} ${item.kind}`).values()];
}

function keyOf(item: Keyed, parts: readonly KeyPart[]): string {
  return parts
    .map((part) => keyText(part(item) ?? ''))
    .filter(Boolean)
    .join('/');
}

/** The amount of a relative limit depends on the machine, but its percentage does not. */
function faultPart(item: Keyed): string {
  const { fault, severity, severity_share: fraction } = item;
  if (fault === NO_FAULT) return 'no fault';
  const variant = formatFaultVariant(item);
  const name = variant === formatFault(fault) ? fault : variant;
  if (fraction != null) return `${name} ${Number((100 * fraction).toPrecision(6))}%`;
  return `${name} ${String(severity ?? '').replace(/^-/, 'minus ')}`;
}

/** The same holds for a rate that is a percentage of the capacity. */
function loadPart(item: Keyed): string {
  if (item.arrivals !== 'open') return workersPart(item);
  const { rate } = JSON.parse(item.client_settings ?? '{}');
  return rate == null ? item.scenario : `rate ${rate}`;
}

/** A part for each setting of the nodes or the client. */
function settingParts(all: readonly Keyed[]): KeyPart[] {
  const names = new Set(all.flatMap((item) => Object.keys(settingsOf(item))));
  return [...names].sort().map((name) => (item) => {
    const value = settingsOf(item)[name];
    return value === undefined ? '' : `${name} ${JSON.stringify(value)}`;
  });
}

function settingsOf({ node_settings, client_settings }: Keyed): Record<string, unknown> {
  return { ...JSON.parse(node_settings ?? '{}'), ...JSON.parse(client_settings ?? '{}') };
}

function workersPart({ workers }: Keyed): string {
  return workers === null ? '' : counted(workers, 'worker').replaceAll(',', '');
}
