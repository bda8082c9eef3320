import { findName } from '../../src/common/read-table.js';
import { firstRepeated } from '../../src/common/repeated.js';
import { kindLabelled } from '../../src/vocabulary/fault-labels.js';
import { FAULT_KINDS, faultDescription } from '../../src/vocabulary/faults.js';
import { MODELS } from '../../src/vocabulary/models.js';
import { TARGET_NAMES } from '../../src/vocabulary/targets.js';
import { WORKLOAD_NAMES } from '../../src/vocabulary/workloads.js';

/** The suffixes that users can write after a number, by the unit of the field. If a field expects seconds, `2 min` becomes 2 × 60. */
const UNIT_FACTORS: Record<string, Record<string, number>> = {
  s: { s: 1, sec: 1, second: 1, seconds: 1, ms: 0.001, m: 60, min: 60, minute: 60, minutes: 60, h: 3600 },
  ms: { ms: 1, millisecond: 1, milliseconds: 1, s: 1000, second: 1000, seconds: 1000 },
  percent: { '%': 1, percent: 1 },
  MB: { mb: 1, mib: 1, gb: 1024, gib: 1024 },
  cpus: { cpu: 1, cpus: 1 },
  burners: { 'cpu hog': 1, 'cpu hogs': 1, burner: 1, burners: 1 },
  bytes_per_s: { 'b/s': 1, 'kb/s': 1e3, 'mb/s': 1e6 },
  per_s: { '/s': 1, 'ops/s': 1 },
};
/** Users can write these names with spaces, hyphens or underscores between the words. */
const ENUM_VALUES = [...FAULT_KINDS, ...TARGET_NAMES, ...WORKLOAD_NAMES, ...MODELS];
/** These are stored as weights, so that both spellings of a mix give one configuration. */
const PURE_MIXES = new Map([
  ['read-only', { read: 1 }],
  ['write-only', { write: 1 }],
]);
const FREE_TEXT_FIELDS = ['name', 'title', 'question', 'expect', 'systems'];

/**
 * Converts what users type in a scenario into what the schema expects. `10 s` and `"8"` become numbers, `1, 2` becomes a list, and `yes`
 * becomes true. Names may be written in capitals, and a kind of fault as its label. An ambiguous value stays as it is, so that the schema refuses it.
 * @param names the names of all fields
 * @param unit the unit (such as `s`) of the field that holds `input`
 */
export function normalizeInput(input: unknown, names: readonly string[], unit = ''): unknown {
  if (Array.isArray(input)) return input.map((one) => normalizeInput(one, names, unit));
  if (typeof input === 'string') {
    // only a comma with a space after it separates values, because 1,5 may mean 1.5
    const [one = '', ...rest] = input.trim().split(/,\s+/);
    return rest.length > 0 ? normalizeInput([one, ...rest], names, unit) : parseScalar(one, unit);
  }
  if (typeof input !== 'object' || input === null) return input;
  const fields = Object.entries(input).map(([key, value]) => [findName(names, key) ?? key, value] as const);
  // if a field is there in two spellings, such as `lift_at` and `lift-at`, converting would drop one value. Let the schema refuse it
  if (firstRepeated(fields.map(([name]) => name)) !== undefined) return input;
  const { kind: typedKind } = Object.fromEntries(fields);
  const kind = (typeof typedKind === 'string' && kindLabelled(typedKind)) || typedKind;
  const normalizedFields = fields.map(([name, value]) => [
    name,
    FREE_TEXT_FIELDS.includes(name)
      ? asText(value)
      : normalizeInput(name === 'kind' ? kind : value, names, unitOfField(name, kind)),
  ]);
  return Object.fromEntries(normalizedFields);
}

/** Converts a number back into a string, because YAML reads a title such as 2022 as a number. */
const asText = (value: unknown) => (typeof value === 'number' ? String(value) : value);

function unitOfField(field: string, kind: unknown): string | undefined {
  if (field === 'severity') return faultDescription(String(parseScalar(`${kind}`)))?.unit ?? undefined;
  if (field === 'rate') return 'per_s';
  if (field === 'mix') return 'mix';
  return /^(for|duration|inject_at|lift_at|read_seconds|write_seconds)$/.test(field)
    ? 's'
    : /_(s|ms|MB)$/.exec(field)?.[1];
}

/** Returns the bytes per second of a text such as `10Mbit` or `100 kbit/s`; undefined for any other text. */
export function parseBitRate(text: string): number | undefined {
  const [, digits, prefix = ''] = /^(\d+(?:\.\d+)?) *([kmg]?)bit(?:\/s)?$/.exec(text.toLowerCase()) ?? [];
  return digits
    ? Number(((Number(digits) * 1000 ** ['', 'k', 'm', 'g'].indexOf(prefix)) / 8).toPrecision(12))
    : undefined;
}

function parseScalar(text: string, unit = ''): unknown {
  const bitRate = unit === 'bytes_per_s' ? parseBitRate(text) : undefined;
  if (bitRate !== undefined) return bitRate;
  const mix = unit === 'mix' ? PURE_MIXES.get(text.toLowerCase()) : undefined;
  if (mix) return mix;
  const [, digits, suffix = ''] = /^([-+]?\d[\d_]*(?:\.\d+)?(?:e[-+]?\d+)?) *([^\d.,]*)$/i.exec(text) ?? [];
  const factor = suffix === '' ? 1 : UNIT_FACTORS[unit]?.[suffix.toLowerCase()];
  if (suffix === 'Mb/s' || suffix === 'Kb/s') return text; // these units mean bits, not bytes, so let the schema refuse the value
  if (digits && factor) return Number((Number(digits.replaceAll('_', '')) * factor).toPrecision(12));
  if (digits) return /^(%|percent)$/i.test(suffix) ? `${digits}%` : text;
  const lower = text.toLowerCase();
  if (/^(yes|on|true|no|off|false)$/.test(lower)) return /^(yes|on|true)$/.test(lower);
  return findName(ENUM_VALUES, text) ?? lower;
}
