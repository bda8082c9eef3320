import { stringify } from 'yaml';
import type { z } from '../../src/common/bundled/zod.js';
import { closestName } from '../../src/common/errors.js';
import { faultDescription } from '../../src/vocabulary/faults.js';
import { displayName } from '../../src/vocabulary/severity-units.js';
import { KNOWN_NAMES } from './scenario.js';

/** Describes a problem of a scenario, such as `driver: expected one of leader, follower, received "leder" (did you mean leader?)`. */
export function describeIssue(
  outerIssue: z.core.$ZodIssue,
  data: unknown,
  knownNames = KNOWN_NAMES,
): string[] {
  const issue = mostSpecificIssue(outerIssue);
  const { input, path } = issue;
  const keys = path.filter((part) => typeof part === 'string');
  // an entry of the list `faults` is named by its index. In other lists, the received value shows which entry is wrong
  const isInFaults = path[0] === 'faults' && typeof path[1] === 'number';
  const field =
    (isInFaults ? [`faults[${String(path[1])}]`, ...keys.slice(1)] : keys).join('.') || 'the file';
  if (issue.code === 'unrecognized_keys') {
    const fields = knownNames[keys.join('.')] ?? [];
    return issue.keys.map(
      (key) => `${field}: unknown field ${key}${didYouMean(key, fields)}, expected ${fields.join(', ')}`,
    );
  }
  // numbers are written as YAML, because JSON would turn .inf and .nan into null
  const received = typeof input === 'number' ? stringify(input).trim() : (JSON.stringify(input) ?? 'nothing');
  const unit = issue.code === 'invalid_type' && issue.expected === 'number' && severityUnitAt(path, data);
  return [
    `${field}: expected ${expectedText(issue)}${unit ? ` of ${unit}` : ''}, received ${received}${didYouMean(input, allowedValuesOf(issue))}`,
  ];
}

/** Returns the unit of a severity, which depends on the kind of fault; undefined for other fields. */
function severityUnitAt(path: readonly PropertyKey[], data: unknown): string | null | undefined {
  const end = path.indexOf('severity');
  if (end < 0) return undefined;
  const fault = path.slice(0, end).reduce<unknown>((value, key) => Object(value)[key], data);
  const unit = faultDescription(String(Object(fault).kind))?.unit;
  return unit && displayName(unit);
}

/** For a union, returns an issue about one field or entry if there is one, because that says more than "no member fits". */
function mostSpecificIssue(issue: z.core.$ZodIssue): z.core.$ZodIssue {
  if (issue.code !== 'invalid_union') return issue;
  const nested = issue.errors
    .flat()
    .map(mostSpecificIssue)
    .find(({ path }) => path.length > 0);
  return nested ? { ...nested, path: [...issue.path, ...nested.path] } : issue;
}

function allowedValuesOf(issue: z.core.$ZodIssue): string[] {
  if (issue.code === 'invalid_union') return issue.errors.flat().flatMap(allowedValuesOf);
  return issue.code === 'invalid_value' ? issue.values.map(String) : [];
}

const TYPE_DESCRIPTIONS: Record<string, string> = {
  array: 'a list',
  int: 'a whole number',
  object: 'fields with values',
  record: 'fields with values',
  string: 'a text',
};

function expectedText(issue: z.core.$ZodIssue): string {
  switch (issue.code) {
    case 'invalid_value':
      return `one of ${issue.values.join(', ')}`;
    case 'invalid_type':
      return TYPE_DESCRIPTIONS[issue.expected] ?? `a ${issue.expected}`;
    case 'too_small':
      if (/string|array/.test(issue.origin)) return `${TYPE_DESCRIPTIONS[issue.origin]} that is not empty`;
      return `${issue.inclusive ? 'at least' : 'more than'} ${issue.minimum}`;
    case 'too_big':
      return `at most ${issue.maximum}`;
    case 'invalid_union':
      return [...new Set(issue.errors.flatMap((one) => one.slice(0, 1).map(expectedOfMember)))].join(', or ');
    default:
      return issue.message.replace(/^expected /, '');
  }
}

function expectedOfMember(issue: z.core.$ZodIssue): string {
  return issue.code === 'invalid_type' && issue.expected === 'array' ? 'a list of them' : expectedText(issue);
}

export function didYouMean(received: unknown, names: readonly string[]): string {
  const name = typeof received === 'string' ? closestName(received, names) : undefined;
  return name ? ` (did you mean ${name}?)` : '';
}
