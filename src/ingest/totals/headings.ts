// What the heading of a column in a table of totals means.

import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { PERCENTILES, type Percentile, stemOf } from '../../vocabulary/percentiles.js';
import { isSameName, plainName, unitIn } from '../logs/column-names.js';
import type { Unit } from '../logs/layout.js';
import { kindNamed, type TotalKind } from './run.js';

/** The columns that describe a run, with their other usual names. Of two columns for one role, the one named first here is taken. */
const DESCRIPTIONS = {
  run_id: 'run_name id run',
  trial: 'repetition rep repeat replicate iteration iter round attempt trial_no trial_id run_no run_number',
  block: '',
  block_id: '',
  database: 'db system sut engine store dbms datastore protocol',
  release: '',
  workload: '',
  workers: 'clients concurrency threads connections conns users vus terminals client thread worker',
  rate: 'offered_per_s offered_load offered_rate target_rate target_rps target_qps target_tps target_throughput',
  kind: 'op operation op_type request_type',
  fault: 'fault_type fault_kind fault_name failure failure_type failure_mode nemesis injection chaos',
  fault_label: '',
  target_role: 'role node_role',
  severity: 'level intensity fault_level',
  severity_unit: '',
  variant: '',
  setting: '',
  baseline: '',
  note: 'notes comment comments remark remarks',
} as const;

export type Description = keyof typeof DESCRIPTIONS;

const LATENCIES = ['mean' as const, ...PERCENTILES.map(stemOf)];
/** `failed` is a rate. `count` and `errors` are numbers of requests. */
const MEASURES = ['throughput', 'failed', 'count', 'errors', 'seconds', ...LATENCIES] as const;

export interface MetricHeading {
  name: (typeof MEASURES)[number];
  kind: TotalKind;
  unit?: Unit;
  /** 1000 for a heading such as kops. */
  factor?: number;
  /** Whether it only says `ops`, which may also be a number of requests. */
  mayBeCount?: boolean;
}

/** The words of `--columns` for a table of totals. */
export const TOTALS_ROLES: readonly string[] = [
  ...[...MEASURES, 'throughput_per_s', 'failed_per_s', ...LATENCIES.map((name) => `${name}_ms`)].flatMap(
    (name) => [name, `read_${name}`, `write_${name}`],
  ),
  ...Object.keys(DESCRIPTIONS),
  ...['role', 'scenario', 'duration', 'status', 'outage_s', 'failover_s', 'parameters', 'ignore'],
];

/** Returns the role of a heading, and how far down its name is among the names of that role. */
export function descriptionIn(heading: string): { role: Description; rank: number } | undefined {
  const name = plainName(heading).replace(/^(n|nr|num|number|total|concurrent)_(of_)?|_?count$|_num$/g, '');
  for (const role of Object.keys(DESCRIPTIONS) as Description[]) {
    const rank = [role, ...DESCRIPTIONS[role].split(' ')].indexOf(name);
    if (name && rank >= 0) return { role, rank };
  }
  return undefined;
}

const REQUESTS =
  '(ops?|operations?|reqs?|requests?|txn?s?|transactions?|queries|msgs?|messages|commits|cmds?|commands)';
const PER_SECOND = '(per_)?(s|sec|second)';
const ERRORS = '(errors?|errs?|failed|fails?|failures)';
const LATENCY = /(^|_)(latency|latencies|lat|response_time|resp_time|response|rtt|rt)(?=_|$)/;
const whole = (pattern: string): RegExp => new RegExp(`^(${pattern})$`);

const FAILED = whole(`${ERRORS}_(${REQUESTS}_)?${PER_SECOND}`);
const RATE_UNIT = `k?_?(${REQUESTS}_${PER_SECOND}|[tqr]ps|ops|iops)|(1_)?${PER_SECOND}`;
const THROUGHPUT = whole(
  `(throughput|goodput|tput|thr|thru|thpt|thrpt|thruput)(_(${RATE_UNIT}))?|${RATE_UNIT}`,
);
const COUNT = whole(`count|successes|(${REQUESTS}_)?(ok|succeeded)|(ok|successful)_${REQUESTS}`);
const ERROR_COUNT = whole(`((${REQUESTS}|n|num|return)_)?${ERRORS}(_(count|${REQUESTS}))?`);

const SUCCEEDED = '(success(ful)?|succeeded|completed|acked|committed)';
const SUCCESS_COUNT = whole(`${SUCCEEDED}_(${REQUESTS}|count)|(${REQUESTS}|n|num)_${SUCCEEDED}`);

/** Nobody chooses how many requests succeed, so this is never a parameter. */
export const countsSuccesses = (heading: string): boolean => SUCCESS_COUNT.test(plainName(heading));

/** Spells `p99Ms` as `p99_ms`, and `99%` as `99th`. */
function wordsOf(heading: string): string {
  const name = plainName(heading.replace(/(\d) ?%(ile)?/, '$1th').replace('%', ' percent'));
  return name.replace(/(\d)(?=[mun]s|lat)/, '$1_');
}

export function measureIn(heading: string): MetricHeading | undefined {
  const all = wordsOf(heading).split('_');
  const kinds = all.flatMap((word) => kindNamed(word) ?? []);
  const kind = kinds.find((one) => one !== ANY_REQUEST) ?? ANY_REQUEST;
  const words = all.filter((word) => !kindNamed(word) && word !== 'in');
  const unit = words.map((word) => unitIn(`a_${word}`)).find(Boolean);
  const stem = words.filter((word) => !unitIn(`a_${word}`)).join('_');
  const name = words.join('_');
  if (/^(seconds|secs|total_s(ecs?|econds)?)$/.test(all.join('_'))) return { name: 'seconds', kind, unit };
  if (/^(duration|run_?time|elapsed(_time)?)$/.test(stem)) return { name: 'seconds', kind, unit };
  if (FAILED.test(name)) return { name: 'failed', kind };
  if (ERROR_COUNT.test(name)) return { name: 'errors', kind };
  // `ops` alone is a rate, as in go-ycsb, but `total_ops` is a number of requests
  if (COUNT.test(name) || (name === 'ops' && all.includes('total'))) return { name: 'count', kind };
  const rate = name
    .replace(/(^|_)(avg|average|mean|achieved|actual|measured|sustained|observed|effective)(?=_|$)/, '')
    // `ok_per_s` is a rate, but `success_ops` is a count
    .replace(/^(ok|success(ful|es)?|succeeded)_(?=.*per_s|[tqr]ps$)/, '')
    .replace(/^_/, '');
  const isOnlyUnit = /^(s|sec|second)$/.test(rate) && (kinds.length === 0 || rate !== name);
  if (THROUGHPUT.test(rate) && !isOnlyUnit)
    return { name: 'throughput', kind, factor: /(^|_)k/.test(rate) ? 1000 : 1, mayBeCount: name === 'ops' };
  const statistic = stem
    .replace(LATENCY, '')
    .replace(/_?(percentile|pct|time)/, '')
    .replace(/^_/, '')
    .replace(/^(p\d+)_(mean|avg)$|^(?:mean|avg)_(p\d+)$/, '$1$3');
  if (/^(mean|avg|average)(lat(ency)?)?$/.test(statistic) || (statistic === '' && LATENCY.test(stem)))
    return { name: 'mean', kind, unit };
  if (/^med(ian)?$/.test(statistic)) return { name: 'p50', kind, unit };
  const percentile = PERCENTILES.find((known) => spellingsOf(known).test(statistic));
  const isBareNumber = /^\d+$/.test(name);
  return percentile && !isBareNumber ? { name: stemOf(percentile), kind, unit } : undefined;
}

/** Matches `p99`, `99th` and `q99_0`; or `p999`, `p99_9` and `99_90th`. */
function spellingsOf(percentile: Percentile): RegExp {
  const [integer, decimals] = percentile.slice(1).split('.');
  const digits = decimals ? `${integer}(${decimals}|_${decimals}0*)` : integer;
  return whole(`[pq]?_?${digits}(th|p)?(_0+)?`);
}

/** Whether a heading says “latency”, but not which statistic. A log of requests has such a column too. */
export function isPlainLatency(heading: string): boolean {
  return measureIn(heading)?.name === 'mean' && !/mean|avg|average/i.test(heading);
}

/** A further percentile, such as p95, does not make a table one of results. */
export const isResult = (heading: string): boolean =>
  ['throughput', 'mean', 'p50', 'p99'].includes(measureIn(heading)?.name ?? '');

/** The headings of an outage that was measured, by its column in `stated_outages`. */
export const OUTAGE_HEADINGS = { outage_s: ['outage_s', 'disruption_s'], failover_s: ['failover_s'] };

export const isOutage = (heading: string): boolean =>
  Object.values(OUTAGE_HEADINGS).flat().includes(plainName(heading));

const STATISTIC_OR_TIME = whole(
  'p\\d+|\\d+th|percentile|std|stdd?ev|sd|stderr|ci\\d*|variance|slowest|fastest|timestamp|date|datetime|started|finished',
);

/** Whether a heading names a statistic that is not used, such as stddev, or the time or number of a row. These are never parameters. */
export function isStatisticOrTime(heading: string): boolean {
  const name = wordsOf(heading);
  const isExtreme = /(^|_)(min|max)(_|$)/.test(name) && measureIn(name.replace(/min|max/, 'mean'));
  return (
    Boolean(isExtreme) ||
    /^(unnamed_\d+|index|time|start|end|(start|end)_time)?$/.test(name) ||
    name.split('_').some((word) => STATISTIC_OR_TIME.test(word))
  );
}

/** Finds the heading that a user means. A field of nested JSON may be given with its whole path. */
export function headingNamed(headings: readonly string[], name: string): string | undefined {
  return (
    headings.find((heading) => heading === name) ??
    headings.find((heading) => isSameName(heading, name)) ??
    headings.find((heading) => name.endsWith(`.${heading}`))
  );
}

/** The headings of the metric, its value and its unit. Undefined unless the table is a long one. */
export function longColumns(
  headings: readonly string[],
): { metric: string; value: string; unit?: string } | undefined {
  const find = (names: RegExp) => headings.find((heading) => names.test(plainName(heading)));
  const metric = find(/^(metric|measure|measurement|stat|statistic|variable)(_name)?$/) ?? find(/^name$/);
  const value = find(/^(metric_)?(value|val)$/);
  return metric && value && !headings.some(isResult) ? { metric, value, unit: find(/^units?$/) } : undefined;
}
