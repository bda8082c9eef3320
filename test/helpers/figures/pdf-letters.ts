import { inflateSync } from 'node:zlib';

/** Returns the distinct characters that can be copied from a PDF, sorted. They are read from the ToUnicode maps of its fonts. */
export function copyableCharactersOf(pdf: Uint8Array): string {
  const streams = inflateStreams(Buffer.from(pdf)).join('\n');
  const blocks = streams.matchAll(/beginbf(?:char|range)\n(.*?)\nendbf/gs);
  const codes = [...blocks].flatMap(([, block]) => block!.split('\n').flatMap(codePointsIn));
  return String.fromCodePoint(...[...new Set(codes)].sort((a, b) => a - b));
}

/** Reads a line of a map, in hexadecimal: either `<glyph> <letter>`, or `<first glyph> <last glyph> <first letter>`. */
function codePointsIn(line: string): number[] {
  const numbers = [...line.matchAll(/<(\w+)>/g)].map(([, digits]) => Number.parseInt(digits!, 16));
  const firstLetter = numbers.pop()!;
  const glyphCount = numbers.at(-1)! - numbers[0]! + 1;
  return Array.from({ length: glyphCount }, (_, i) => firstLetter + i);
}

function inflateStreams(pdf: Buffer): string[] {
  const headers = pdf.toString('latin1').matchAll(/\/Filter \/FlateDecode[^>]*>>\s*stream\r?\n/g);
  return [...headers].map(({ 0: head, index }) =>
    inflateSync(pdf.subarray(index + head.length)).toString('latin1'),
  );
}
