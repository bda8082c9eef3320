// What a heading measures, in the words of `--columns`.

import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { isFurtherPercentile } from '../../vocabulary/percentiles.js';
import { plainName, unitIn } from '../logs/column-names.js';
import type { Unit } from '../logs/layout.js';
import { meaningOf } from '../series/headings.js';
import { countsSuccesses, descriptionIn, measureIn, OUTAGE_HEADINGS } from '../totals/headings.js';
import type { TotalKind } from '../totals/run.js';
import { type Column, hasNoNumber, isNumeric } from './cells.js';

export interface Measure {
  /** Such as `throughput`, `errors` or `p99`. */
  role: string;
  kind: TotalKind;
  unit?: Unit;
  /** 1000 for a heading such as kops. */
  factor?: number;
  /** In a time series, the words that name its series, as in `etcd_tps`. */
  label?: string;
  /** Whether it only says `ops`, which may be a rate or a number of requests. */
  mayBeCount?: boolean;
}

/** `attempted` counts all requests, with the failed ones. */
const FURTHER_ROLES = ['attempted', 'failed_percent', 'failed_fraction', 'cumulative_errors'];
const OTHER_ROLES = [...FURTHER_ROLES, 'cumulative', 'max', 'failed', ...Object.keys(OUTAGE_HEADINGS)];

export const isLatency = ({ role }: Measure): boolean => /^(mean|max|p\d+)$/.test(role);

export const isFailedShare = ({ role }: Measure): boolean => /^failed_(percent|fraction)$/.test(role);

export function measureOfOption(word: string): Measure | undefined {
  const [, kind = ANY_REQUEST, role = ''] = /^(?:(read|write)_)?(.*)$/.exec(word) ?? [];
  if (OTHER_ROLES.includes(role)) return { role, kind: kind as TotalKind };
  const measure = word === 'latency' ? undefined : measureIn(word);
  return measure && { ...measure, role: measure.name };
}

const FAILED_SHARE = /^(error|err|failed|fail|failure)s?(_(requests|ops))?_(percent|pct|ratio|fraction)$/;
const ALL_REQUESTS = /^((total|attempted|num|n)_)?(requests|attempts|transactions)(_total)?$/;

function failedShareIn(heading: string): Measure | undefined {
  const name = plainName(heading.replace('%', ' percent')).replace(/^(percent|pct)_(.*)/, '$2_$1');
  if (!FAILED_SHARE.test(name)) return undefined;
  return { role: /percent|pct/.test(name) ? 'failed_percent' : 'failed_fraction', kind: ANY_REQUEST };
}

export function measureOfRuns(column: Column): Measure | undefined {
  const { heading } = column;
  const name = plainName(heading.replace('%', ' percent'));
  const [outage] = Object.entries(OUTAGE_HEADINGS).find(([, names]) => names.includes(name)) ?? [];
  if (outage) return { role: outage, kind: ANY_REQUEST, unit: 's' };
  const share = failedShareIn(heading);
  if (share) return share;
  if (ALL_REQUESTS.test(name)) return { role: 'attempted', kind: ANY_REQUEST };
  const measure = descriptionIn(heading) ? undefined : measureIn(heading);
  if (!measure) return countsSuccesses(heading) ? { role: 'count', kind: ANY_REQUEST } : undefined;
  if (measure.name === 'count' && !isNumeric(column) && column.cells.some(Boolean)) return undefined;
  // a percentile such as p95 is only an extra, and needs no answer
  if (isFurtherPercentile(`${measure.name}_ms`) && !(measure.unit ?? unitOfCells(column))) return undefined;
  return { ...measure, role: measure.name };
}

const SERIES_ROLES: Readonly<Record<string, string>> = {
  'failed_per_s throughput': 'failed',
  'failed_per_s count': 'errors',
  'failed_per_s cumulative': 'cumulative_errors',
};

export function measureOfSeries(column: Column): Measure | undefined {
  const share = failedShareIn(column.heading);
  if (share && isNumeric(column)) return share;
  const meaning = meaningOf(column.heading);
  const description = descriptionIn(column.heading)?.role;
  if (!meaning || !isNumeric(column) || (description && plainName(column.heading) !== 'rate'))
    return undefined;
  const { measure, form, kind, label, factor, unit = unitOfCells(column) } = meaning;
  if (measure.endsWith('_ms')) return { role: measure.replace('_ms', ''), kind, label, unit };
  const role = SERIES_ROLES[`${measure} ${form}`] ?? form ?? 'throughput';
  return { role, kind, label, factor, mayBeCount: !form };
}

/** The unit of cells such as `12ms`. */
export function unitOfCells({ cells }: Column): Unit | undefined {
  const [, suffix] = /\d ?(\p{L}+)$/u.exec(cells.find((cell) => !hasNoNumber(cell)) ?? '') ?? [];
  return suffix ? unitIn(`a_${suffix}`) : undefined;
}
