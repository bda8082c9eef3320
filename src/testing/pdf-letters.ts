import { inflateSync } from 'node:zlib';

/** Returns the distinct characters that can be copied from a PDF, sorted. They are read from the ToUnicode maps of its fonts. */
export function copyableCharactersOf(pdf: Uint8Array): string {
  const bytes = Buffer.from(pdf);
  const codes = inflateStreams(bytes).flatMap((text) => [...parseSingles(text), ...parseRanges(text)]);
  return [...new Set(codes)]
    .sort((a, b) => a - b)
    .map((code) => String.fromCodePoint(code))
    .join('');
}

/** Reads lines such as `<glyph> <letter>`, in hexadecimal. */
function parseSingles(text: string): number[] {
  return linesOfBlocks(text, 'bfchar').map((line) => hexNumbersIn(line)[1]!);
}

/** Reads lines such as `<first glyph> <last glyph> <first letter>`. */
function parseRanges(text: string): number[] {
  return linesOfBlocks(text, 'bfrange').flatMap((line) => {
    const [first, last, letter] = hexNumbersIn(line);
    return Array.from({ length: last! - first! + 1 }, (_, i) => letter! + i);
  });
}

function linesOfBlocks(text: string, kind: string): string[] {
  const blocks = text.matchAll(new RegExp(`begin${kind}\\n(.*?)\\nend${kind}`, 'gs'));
  return [...blocks].flatMap(([, block]) => block!.split('\n'));
}

function hexNumbersIn(line: string): number[] {
  return [...line.matchAll(/<(\w+)>/g)].map(([, digits]) => Number.parseInt(digits!, 16));
}

function inflateStreams(pdf: Buffer): string[] {
  const headers = pdf.toString('latin1').matchAll(/\/Filter \/FlateDecode[^>]*>>\s*stream\r?\n/g);
  return [...headers].map(({ 0: head, index }) =>
    inflateSync(pdf.subarray(index + head.length)).toString('latin1'),
  );
}
