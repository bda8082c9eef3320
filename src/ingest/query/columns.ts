// The standard column names, which alone decide what the result of a query is.

import { closestName, UserError } from '../../common/errors.js';
import { UNIT_SETTING } from '../../vocabulary/data-rate.js';
import { PERCENTILE_COLUMNS } from '../../vocabulary/percentiles.js';
import { NAMES_TO_GIVE } from '../import-refusal.js';
import { plainName, unitIn } from '../logs/column-names.js';
import { meaningOf } from '../series/headings.js';
import { descriptionIn } from '../totals/headings.js';
import type { Shape } from '../unclear-file.js';

/** The columns that say what was measured. */
export const MEASURES: Record<Shape, readonly string[]> = {
  requests: ['sent_s', 'due_s', 'latency_ms', 'outcome', 'error', 'kind', 'client', 'key', 'value', 'final'],
  series: [
    'time_s',
    'width_s',
    'missing_rows',
    'kind',
    'throughput_per_s',
    'failed_per_s',
    'mean_ms',
    'p50_ms',
    'p95_ms',
    'p99_ms',
    'max_ms',
  ],
  runs: [
    'kind',
    'status',
    'seconds',
    'throughput_per_s',
    'failed_per_s',
    'failed_fraction',
    'mean_ms',
    ...PERCENTILE_COLUMNS,
    'outage_s',
    'failover_s',
    'note',
  ],
};

/** The columns that say which run a row belongs to. Any further column is a parameter. */
export const DESCRIPTIONS: readonly string[] = [
  'database',
  'workload',
  'variant',
  'workers',
  'offered_per_s',
  'fault',
  'target_role',
  'severity',
  'severity_unit',
  'inject_at_s',
  'lift_at_s',
  'duration_s',
  'block',
  'trial',
  'run_id',
];

export const STANDARD_NAMES = [...new Set([...Object.values(MEASURES).flat(), ...DESCRIPTIONS])];

export const isNumberColumn = (name: string): boolean =>
  STANDARD_NAMES.includes(name) && /_m?s$|^(seconds|workers|severity|block|failed_fraction)$/.test(name);

const SHAPES: Record<Shape, { words: string; needs: readonly string[] }> = {
  requests: { words: 'a log of requests (with sent_s or due_s)', needs: ['latency_ms', 'outcome'] },
  series: { words: 'a time series (with time_s)', needs: ['throughput_per_s'] },
  runs: {
    words: 'a table of runs (without sent_s, due_s or time_s)',
    needs: ['throughput_per_s', 'mean_ms', ...PERCENTILE_COLUMNS, 'outage_s', 'failover_s'],
  },
};

/** @throws UserError if a name is repeated, nearly a standard one, or of another shape, or if nothing is measured */
export function shapeOf(names: readonly string[]): Shape {
  let shape: Shape = names.includes('time_s') ? 'series' : 'runs';
  if (names.includes('sent_s') || names.includes('due_s')) shape = 'requests';
  const { words, needs } = SHAPES[shape];
  const isMeasured = needs.some((name) => names.includes(name));
  if (shape === 'runs' && !isMeasured && names.includes('latency_ms'))
    throw new UserError(
      'the result of the query has latency_ms, but lacks the time of each request, sent_s or due_s. Without a clock, summarize the latencies, as in “median(…) as p50_ms … group by all”',
    );
  if (shape === 'runs' && !isMeasured)
    throw new UserError(
      `no result of the query has a standard name. Rename its columns, as in “… as throughput_per_s”:\n${NAMES_TO_GIVE}`,
    );
  const problems = names.flatMap((name, i) =>
    names.indexOf(name) < i ? `${name} comes twice` : (problemOf(name, shape) ?? []),
  );
  if (!isMeasured) problems.push(`it needs ${needs.join(' or ')}`);
  if (problems.length === 0) return shape;
  throw new UserError(
    `the result of the query is ${words}, but ${problems.join('; and ')}
Its standard columns: ${MEASURES[shape].join(', ')}
These describe a run: ${DESCRIPTIONS.join(', ')}. A column with a different name is a parameter`,
  );
}

function problemOf(name: string, shape: Shape): string | undefined {
  if (MEASURES[shape].includes(name) || DESCRIPTIONS.includes(name) || name === UNIT_SETTING)
    return undefined;
  if (name === 'status') return shape === 'series' ? undefined : 'it has status (did you mean outcome?)';
  if (STANDARD_NAMES.includes(name)) return `that has no ${name}`;
  if (/[()]/.test(name)) return `${name} needs a name, given with AS`;
  const meant = standardNameNear(name, shape);
  return meant && `${name} is no standard name (did you mean ${meant}?)`;
}

const ROLE_NAMES: Readonly<Record<string, string>> = { rate: 'offered_per_s' };
const SYNONYMS: readonly (readonly [string, RegExp])[] = [
  ['outage_s', /^(disruption|downtime)$/],
  ['outcome', /^(success|ok|succeeded|status_code|http_status|code)$/],
  ['status', /^(success|succeeded|outcome)$/],
  ['failed_fraction', /^(errors|(error|failed|failure)s?_(requests|ops|count|percent|pct|ratio|rate))$/],
];
const withoutUnit = (name: string): string => name.replace(/(_per)?_[a-z]+$/, '');

/** Finds the standard name of which this is a usual synonym, a variant in another unit, or a misspelling. */
function standardNameNear(heading: string, shape: Shape): string | undefined {
  const name = plainName(heading);
  const known = [...MEASURES[shape], ...DESCRIPTIONS, 'time_s', 'sent_s'];
  const stem = unitIn(name) ? withoutUnit(name) : name;
  const sameStem = known.find((other) => other === name || (unitIn(other) && withoutUnit(other) === stem));
  if (sameStem) return sameStem;
  const role = descriptionIn(name)?.role ?? '';
  if (known.includes(ROLE_NAMES[role] ?? role)) return ROLE_NAMES[role] ?? role;
  const [synonym] = SYNONYMS.find(([other, pattern]) => known.includes(other) && pattern.test(stem)) ?? [];
  if (synonym) return synonym;
  const meaning = meaningOf(name);
  // `failures` may count failed nodes, and `requests` may have been chosen
  if (meaning && meaning.form !== 'count' && known.includes(meaning.measure)) return meaning.measure;
  if ((meaning && meaning.form !== 'count') || /^p\d+$/.test(stem)) return 'to leave it out';
  // `faulty` and `node` are words of their own
  const longNames = known.filter((other) => other.includes('_') || other.length > 7);
  return closestName(name, longNames, name.length < 8 ? 1 : 2);
}
