// What the heading of a column in a time series means.

import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { plainName } from '../logs/column-names.js';
import type { Unit } from '../logs/layout.js';
import { measureIn } from '../totals/headings.js';
import { kindNamed, type TotalKind } from '../totals/run.js';
import { dataRateUnit } from './data-rate.js';
import type { OptionalMeasure } from './run.js';

/** How a column gives requests: per second, in each interval, or since the start. These are its roles in `--columns`. */
export type Form = 'throughput' | 'count' | 'cumulative';

export interface Meaning {
  measure: 'throughput_per_s' | OptionalMeasure;
  kind: TotalKind;
  /** The words that name its series, as in `etcd_tps`. */
  label: string;
  /** Undefined for a latency, and if the heading does not say. */
  form?: Form;
  /** Whether it says that its requests succeeded. */
  isOfSuccesses?: boolean;
  unit?: Unit;
  factor?: number;
}

const anyOf = (words: string): RegExp => new RegExp(`^(${words.replaceAll(' ', '|')})$`);

const SUCCESS = anyOf('oks? success(es|ful)? succ succeeded good goodput acked acks commits? committed 2xx');
const FAILURE = anyOf('errors? errs? fail(s|ed|ures?)? timeouts aborts aborted 5xx');
const COUNT = anyOf(
  'count cnt n num completed completions done processed delta interval window bucket total',
);
const REQUESTS = anyOf(
  'requests? reqs? operations transactions txn?s? queries responses messages msgs commands',
);
const CUMULATIVE = anyOf('cum cumulative accumulated');
const RATE = anyOf('throughput goodput tput tp rate [tqrw]ps s sec second');
const FILLER = anyOf('ops? of in per this last current cur inst instant(aneous)? avg mean');
/** With one of these words, a column holds a setting, a resource or a derived statistic. */
const OTHER_QUANTITY = anyOf(
  'target offered expected planned limit min max peak std stdd?ev sd ci lo hi low high lower upper pct percent ratio id ' +
    'index idx seq bytes [kmg]i?b(ps|it)? active pending inflight smooth(ed)? rolling moving time',
);

/** Such a heading counts all requests, and not only those that succeeded. */
export const ALL_REQUESTS = /req|total|attempt/i;

const known = new Map<string, Meaning | undefined>();

export function meaningOf(heading: string): Meaning | undefined {
  if (!known.has(heading)) known.set(heading, plainMeaning(heading) ?? labelledMeaning(heading));
  return known.get(heading);
}

const wordsOf = (heading: string): string[] => plainName(heading.replace('%', ' percent')).split('_');

function plainMeaning(heading: string): Meaning | undefined {
  const measure = measureIn(heading);
  if (measure?.name === 'seconds') return undefined;
  const meaning = latencyMeaning(heading) ?? requestsMeaning(wordsOf(heading));
  if (meaning || measure?.name !== 'throughput') return meaning;
  return {
    measure: 'throughput_per_s',
    form: 'throughput',
    label: '',
    kind: measure.kind,
    factor: measure.factor,
  };
}

function latencyMeaning(heading: string): Meaning | undefined {
  const spellings = [
    ['mean_ms', 'mean', heading],
    ['p50_ms', 'p50', heading],
    ['p99_ms', 'p99', heading],
    ['p95_ms', 'p95', heading],
    ['max_ms', 'mean', plainName(heading).replace(/max(imum)?/, 'mean')],
  ] as const;
  for (const [measure, name, spelling] of spellings) {
    const found = measureIn(spelling);
    if (found?.name === name) return { measure, kind: found.kind, unit: found.unit, label: '' };
  }
  return undefined;
}

function requestsMeaning(words: readonly string[]): Meaning | undefined {
  const has = (pattern: RegExp) => words.some((word) => pattern.test(word));
  const vocabulary = [SUCCESS, FAILURE, COUNT, REQUESTS, CUMULATIVE, RATE, FILLER];
  if (!words.every((word) => kindNamed(word) || vocabulary.some((pattern) => pattern.test(word))))
    return undefined;
  const kind = words.map(kindNamed).find((named) => named && named !== ANY_REQUEST) ?? ANY_REQUEST;
  const hasSubject = has(
    /^(?!(s|sec|second|interval|window|bucket|delta|op|request|req|n|num|avg|mean|current|last|in)$)/,
  );
  // an error rate is usually a fraction
  const isFraction = words.includes('rate') && (has(SUCCESS) || has(FAILURE));
  const isPerSecond = /^(op|req|request)_(s|sec)$/.test(words.join('_'));
  if ((!hasSubject && !isPerSecond) || isFraction) return undefined;
  let form: Form | undefined;
  if ([SUCCESS, FAILURE, COUNT, REQUESTS].some(has)) form = 'count';
  if (has(RATE)) form = 'throughput';
  if (has(CUMULATIVE) && form === 'throughput') return undefined;
  if (has(CUMULATIVE)) form = 'cumulative';
  const measure = has(FAILURE) ? 'failed_per_s' : 'throughput_per_s';
  return { measure, kind, form, label: '', isOfSuccesses: has(SUCCESS) };
}

/** The label stands before or after the measure, and is as short as possible. */
function labelledMeaning(heading: string): Meaning | undefined {
  if (dataRateUnit([{ heading }]) || wordsOf(heading).some((word) => OTHER_QUANTITY.test(word)))
    return undefined;
  // the decimals of p99.9 are no label of a p99
  if (/99[._]9/.test(heading)) return undefined;
  const words = heading.split(/[^\p{L}\p{N}]+/u).filter(Boolean);
  for (let length = 1; length < words.length; length++) {
    const splits = [
      { label: words.slice(0, length), rest: words.slice(length) },
      { label: words.slice(-length), rest: words.slice(0, -length) },
    ];
    for (const { label, rest } of splits) {
      // `node_count` and `context_switches_per_s` are not about requests
      const isVague = rest.every(
        (word) =>
          COUNT.test(word.toLowerCase()) || /^(per|s|sec|second|rate|reads?|writes?|commit|tx)$/i.test(word),
      );
      const meaning = isVague ? undefined : plainMeaning(rest.join('_'));
      if (meaning) return { ...meaning, label: label.join('_') };
    }
  }
  return undefined;
}
