// This file imports nothing, because the load also uses it, inside its container.

export const MARK = '[redacted]';
const SECRET_KEY =
  /pass|pwd|(^|_)pw($|_)|secret|token|(^|[_.-]|api)key($|[_.-])|auth|credential|cookie|salt|private/i;
const SWITCH_KEY = /allow|enable|disable|random|require|skip|auth$|(^|_)(use|no)_/i;
const SWITCH_VALUE = /^(true|false|yes|no|on|off|none|0|1)$/i;
const NAMED = String.raw`(?:pass(?:word|wd)?|pwd|secret|(?<!initial-cluster-)token)["']?\s*[=:]\s*`;
/** A value reaches to its closing quote, or else to the next space. */
const VALUE = String.raw`(?:(["'])([^\s"'].*?)(?<!\\)\1|["']?([^\s"']*[^\s"'&;,]))`;
/** The last group that matches is a password. */
const INNER_SECRETS = [
  /:([^\s/@:][^\s/]*)@(?!sha256:)/g,
  // all the rest of a URL's user part, unless a port shows that the URL has none
  /:\/\/[^\s/:@[]*:(?!\d{1,5}\b[^@])(\S.*?)@(?![^\s/]*@)/g,
  new RegExp(NAMED + VALUE, 'gi'),
  // in a connection string, a semicolon ends the value
  new RegExp(String.raw`${NAMED}(?<==)([^\s"';=][^"';=\n]*);`, 'gi'),
  new RegExp(
    String.raw`--[\w-]*(?:pass(?:word)?|secret|(?<!initial-cluster-)token|masterauth)\s+(?!-)${VALUE}`,
    'gi',
  ),
  // elsewhere, -p begins options such as -port
  new RegExp(String.raw`(?:mysql|mariadb|\s-u).*?\s-p${VALUE}`, 'g'),
];
/** Such as `$PASSWORD`, `${password}` or `$1`. */
const VARIABLE = /^\$+(?:[{(]|[A-Z\d_]+\W*$)/;
/** A token is no ordinary word or small number, so `token: expired` is a sentence. */
const ABOUT_TOKEN = /(?<![\w-])[Tt]oken: (?=(?:[A-Za-z][a-z]{1,14}|\d{1,5})[.,:;)"']*(?!\S))/g;
/** A shorter value is only removed where it is a whole word, because its letters are part of many other words. */
const MIN_CHARS_WITHIN_WORDS = 6;
/** A longer value is removed in pieces, because a regular expression has a limited size. */
const MAX_PIECE_CHARS = 400;
const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/** The base64 of fewer bytes occurs in ordinary words by chance, so it is only removed where the letters around it decode to text. */
const MIN_BYTES_ANYWHERE = 4;
const MAX_CONTEXT_CHARS = 32;

type Span = [start: number, end: number];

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
  const searched = text.replace(ABOUT_TOKEN, '');
  const matches = INNER_SECRETS.flatMap((pattern) => [...searched.matchAll(pattern)]);
  const values = matches.map((match) => match.findLast(Boolean)!);
  // the password may also end at a separator within the value
  const found = values.flatMap((value) => [value, value.replace(/(?!^)[&;,].*/, '')]);
  const passwords = found.filter((one) => !VARIABLE.test(one) && !SWITCH_VALUE.test(one));
  return passwords.flatMap((password) => [password, decodeUrl(password)]);
}

export function withoutPasswords(text: string): string {
  return redactor(passwordsIn(text))(text);
}

/** Returns a function that removes the values from a text, also where they are escaped as in a URL or in JSON, or encoded in base64. */
export function redactor(values: readonly string[]): (text: string) => string {
  const pieces = values.flatMap((value) => value.match(new RegExp(`.{1,${MAX_PIECE_CHARS}}`, 'gsu')) ?? []);
  const patterns = pieces.map(patternOf);
  const finders = values.filter(Boolean).flatMap(base64Finders);
  return (text) => {
    // all values are looked for in the unchanged text, because two of them may overlap
    const spans = [
      ...patterns.flatMap((pattern) => [...spansOf(pattern, text)]),
      ...finders.flatMap((find) => find(text)),
    ];
    let [result, position] = ['', 0];
    for (const [start, end] of spans.sort((a, b) => a[0] - b[0])) {
      if (start >= position) result += text.slice(position, start) + MARK;
      position = Math.max(position, end);
    }
    return result + text.slice(position);
  };
}

/** Unlike `matchAll`, this also finds matches that overlap. */
function* spansOf(pattern: RegExp, text: string): Generator<Span> {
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

/** Base64 encodes three bytes at a time, so a value has three forms, by the number of bytes that precede it in its first three. */
function base64Finders(value: string): ((text: string) => Span[])[] {
  const bytes = new TextEncoder().encode(value);
  // the last piece overlaps the one before it, so that it is not short
  const pieces = Array.from({ length: Math.ceil(bytes.length / MAX_PIECE_CHARS) }, (_, i) =>
    bytes.subarray(0, (i + 1) * MAX_PIECE_CHARS).subarray(-MAX_PIECE_CHARS),
  );
  const word = bytes.length < MIN_BYTES_ANYWHERE ? patternOf(value) : undefined;
  return pieces.flatMap((piece) =>
    [0, 1, 2].map((offset) => {
      const pattern = base64PatternOf(piece, offset);
      return (text: string) =>
        [...spansOf(pattern, text)].filter(
          (span) => !word || textsAround(text, span, offset).some((one) => one.search(word) >= 0),
        );
    }),
  );
}

/** A character at an edge also has bits of the neighbouring byte, so each character that has the known bits matches there. */
function base64PatternOf(bytes: Uint8Array, offset: number): RegExp {
  const bits = '.'.repeat(2 * offset) + [...bytes].map((byte) => byte.toString(2).padStart(8, '0')).join('');
  const characters = bits.match(/.{1,6}/g)!.map((six) => {
    if (/^[01]{6}$/.test(six)) return base64SpellingsOf(Number.parseInt(six, 2));
    const known = new RegExp(`^${six}`);
    const codes = [...new Array(64).keys()].filter((code) => known.test(code.toString(2).padStart(6, '0')));
    // a log may have cut off the edge of a long value
    return `(?:${codes.map(base64SpellingsOf).join('|')})${bytes.length >= MIN_CHARS_WITHIN_WORDS ? '?' : ''}`;
  });
  return new RegExp(characters.join(''), 'g');
}

/** In the alphabet for URLs, `-` and `_` stand for `+` and `/`. */
function base64SpellingsOf(code: number): string {
  return code < 62 ? BASE64[code]! : `(?:${spellingsOf(BASE64[code]!)}|${code === 62 ? '-' : '_'})`;
}

/** Decodes the base64 in which a span lies. It may begin with the word, or after a character such as `/` in it. */
function textsAround(text: string, [start, end]: Span, offset: number): string[] {
  const standard = (part: string) => part.replace(/%2B|\\+u002B|-/gi, '+').replace(/%2F|\\+\/|_/gi, '/');
  const preceding = standard(text.slice(Math.max(0, start - MAX_CONTEXT_CHARS), start));
  const following = standard(text.slice(start, end + MAX_CONTEXT_CHARS));
  const before = preceding.split(/%\w\w|\\[nrt]|[^\w+/]/).at(-1)!;
  const rest = /^[\w+/]*/.exec(following)![0];
  const isCutBefore = before === preceding && start > MAX_CONTEXT_CHARS;
  const isCutAfter = rest === following && end + MAX_CONTEXT_CHARS < text.length;
  const texts: string[] = [];
  for (let i = before.length - offset; i >= 0; i -= 4) {
    if (!(i === 0 || '+/'.includes(before[i - 1]!) || (isCutBefore && i < 4))) continue;
    const encoded = before.slice(i) + rest;
    texts.push(decodeText(isCutAfter ? encoded.slice(0, encoded.length - (encoded.length % 4)) : encoded));
  }
  return texts;
}

/** Returns an empty text unless `encoded` is exactly the base64 of a text. Zero bytes count as text, because SASL puts them before a password. */
function decodeText(encoded: string): string {
  if (encoded.length % 4 === 1) return '';
  const binary = atob(encoded);
  if (!btoa(binary).startsWith(encoded)) return '';
  const decoded = new TextDecoder().decode(Uint8Array.from(binary, (one) => one.charCodeAt(0)));
  return /[\p{Cc}\uFFFD]/u.test(decoded.replace(/[\0\t\r\n]/g, '')) ? '' : decoded;
}

function decodeUrl(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
