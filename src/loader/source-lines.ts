import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { dirname, join } from 'node:path';
import { BUNDLE } from './program.js';

/** Replaces the places in the bundle that a stack trace names with those in the sources. */
export function withSourceLines(trace: string): string {
  const [start = '', ...frames] = trace.split(BUNDLE);
  if (frames.length === 0 || !existsSync(`${BUNDLE}.map`)) return trace;
  const map = new SourceMap(JSON.parse(readFileSync(`${BUNDLE}.map`, 'utf8')));
  const mapped = frames.map((frame) => {
    const [place = '', line, column] = /^:(\d+):(\d+)/.exec(frame) ?? [];
    if (!place) return BUNDLE + frame;
    const entry = map.findEntry(Number(line) - 1, Number(column) - 1);
    if (!('originalSource' in entry)) return BUNDLE + frame;
    const file = join(dirname(BUNDLE), entry.originalSource);
    return `${file}:${entry.originalLine + 1}:${entry.originalColumn + 1}${frame.slice(place.length)}`;
  });
  return start + mapped.join('');
}
