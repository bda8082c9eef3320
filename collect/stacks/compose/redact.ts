// This file imports nothing, because the load also uses it, inside its container.

const MARK = '[redacted]';
const SECRET_KEY =
  /pass|pwd|(^|_)pw($|_)|secret|token|(^|[_.-]|api)key($|[_.-])|auth|credential|cookie|salt|private/i;
const SWITCH_KEY = /allow|enable|disable|random|require|skip|auth$|(^|_)(use|no)_/i;
const SWITCH_VALUE = /^(true|false|yes|no|on|off|none|0|1)$/i;
/** A password in a URL, in a connection string, or among the arguments of a command. */
const INNER_SECRETS = [
  /:([^\s/@:][^\s/]*)@/g,
  /(?:pass(?:word|wd)?|pwd|secret|token)["']?\s*[=:]\s*["']?([^\s"'&;,]+)/gi,
  /--[\w-]*(?:pass(?:word)?|secret|token|masterauth)\s+["']?([^\s"'-][^\s"']*)/gi,
];
/** A shorter value is only removed where it is a whole word, because its letters are part of many other words. */
const MIN_CHARS_WITHIN_WORDS = 6;
/** A longer value is removed in pieces, because a regular expression has a limited size. */
const MAX_PIECE_CHARS = 400;

/**
 * Chooses the texts to remove from logs. Under a key such as PASSWORD, that is any value. Under other keys, values that hide nothing
 * stay, so that logs can be read: switches, small numbers, up to three characters, and `publicNames` with or without a port.
 */
export function secretValues(
  settings: Iterable<readonly [key: string, value: string]>,
  publicNames: readonly string[] = [],
): string[] {
  const isPlain = (value: string) =>
    value.length <= 3 ||
    SWITCH_VALUE.test(value) ||
    /^(\d{1,5}|0\.0\.0\.0|127\.0\.0\.1|localhost)$/.test(value) ||
    publicNames.includes(value.replace(/:\d+$/, ''));
  const values = [...settings].flatMap(([key, value]) => {
    const lines = value.trim().split(/\s*[\r\n]\s*/);
    const isSecret = SECRET_KEY.test(key) && !(SWITCH_KEY.test(key) && SWITCH_VALUE.test(value));
    if (!isSecret) return [...lines.filter((line) => !isPlain(line)), ...passwordsIn(value)];
    // in a file, a line such as `}` is no secret
    if (lines.length > 1) return [...lines.filter((line) => /\w/.test(line)), ...passwordsIn(value)];
    // a value such as root:pw has the password at its end
    const end = /^[\w.-]+[:/](.+)$/.exec(lines[0]!)?.[1] ?? '';
    return [...lines, end, ...passwordsIn(value)];
  });
  return [...new Set(values)].filter(Boolean);
}

/** Finds the passwords in a text that is not secret as a whole, such as a command. */
export function passwordsIn(text: string): string[] {
  const found = INNER_SECRETS.flatMap((pattern) => [...text.matchAll(pattern)].map((match) => match[1]!));
  const passwords = found.filter((one) => !one.startsWith('$') && !SWITCH_VALUE.test(one));
  return passwords.flatMap((password) => [password, decodeUrl(password)]);
}

/** Returns a function that removes the values from a text, also where they are escaped as in a URL or in JSON. */
export function redactor(values: readonly string[]): (text: string) => string {
  const pieces = values.flatMap((value) => value.match(new RegExp(`.{1,${MAX_PIECE_CHARS}}`, 'gsu')) ?? []);
  const patterns = pieces.map(patternOf);
  return (text) => {
    // all values are looked for in the unchanged text, because two of them may overlap
    const spans = patterns.flatMap((pattern) => [...spansOf(pattern, text)]);
    let [result, position] = ['', 0];
    for (const [start, end] of spans.sort((a, b) => a[0] - b[0])) {
      if (start >= position) result += text.slice(position, start) + MARK;
      position = Math.max(position, end);
    }
    return result + text.slice(position);
  };
}

/** Unlike `matchAll`, this also finds matches that overlap. */
function* spansOf(pattern: RegExp, text: string): Generator<[start: number, end: number]> {
  for (let match = pattern.exec(text); match; match = pattern.exec(text)) {
    yield [match.index, pattern.lastIndex];
    pattern.lastIndex = match.index + 1;
  }
}

function patternOf(value: string): RegExp {
  const body = [...value].map(spellingsOf).join('');
  if (value.length >= MIN_CHARS_WITHIN_WORDS) return new RegExp(body, 'g');
  // a word also begins after an escape such as %3A or \n, and after an option such as -p
  const start = String.raw`(?:(?<![A-Za-z0-9])|(?<=%[0-9A-Fa-f]{2}|\\[nrt]|\\u[0-9A-Fa-f]{4}|\s-[a-z]))`;
  return new RegExp(`${start}${body}(?![A-Za-z0-9])`, 'g');
}

function spellingsOf(character: string): string {
  if (/[A-Za-z0-9]/.test(character)) return character;
  const hex = (code: number, digits: number) => code.toString(16).padStart(digits, '0');
  const anyCase = (digits: string) => digits.replace(/[a-f]/g, (one) => `[${one}${one.toUpperCase()}]`);
  const units = character.split('').map((unit) => hex(unit.charCodeAt(0), 4));
  const spellings = [
    [...new TextEncoder().encode(character)].map((byte) => `%${anyCase(hex(byte, 2))}`).join(''),
    units.map((unit) => String.raw`\\{1,2}u${anyCase(unit)}`).join(''),
    String.raw`\\{0,3}${units.map((unit) => `\\u${unit}`).join('')}`,
    ...(character === ' ' ? ['\\+'] : character === '\t' ? ['\\\\t'] : []),
  ];
  return `(?:${spellings.join('|')})`;
}

function decodeUrl(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
