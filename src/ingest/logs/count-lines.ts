import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { checksum } from '../../common/checksum.js';
import type { PlainFile } from './plain-file.js';

/** Returns the size and the checksum of a log as it is, and its lines. A Parquet file has no lines. */
export async function measureFile({ path, plainPath, layout, removedLines, cutLines }: PlainFile) {
  if (layout.source.format === 'parquet') return { ...(await checksum(path)), lines: null };
  const hash = plainPath === path ? createHash('sha256') : undefined;
  const stream = createReadStream(plainPath, { highWaterMark: 1 << 20 });
  let [lines, isLineOpen] = [removedLines + cutLines, false];
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    hash?.update(chunk);
    lines += lineEndsIn(chunk);
    isLineOpen = chunk.at(-1) !== 0x0a;
  }
  const identity = hash ? { bytes: stream.bytesRead, sha256: hash.digest('hex') } : await checksum(path);
  return { ...identity, lines: lines + Number(isLineOpen) };
}

/** Looks at four bytes at once, which is several times faster than `indexOf` for short lines. */
function lineEndsIn(chunk: Buffer): number {
  const wordCount = chunk.byteOffset % 4 === 0 ? chunk.length >> 2 : 0;
  const words = new Int32Array(chunk.buffer, wordCount && chunk.byteOffset, wordCount);
  let count = 0;
  for (let i = 0; i < wordCount; i++) {
    const word = words[i]! ^ 0x0a0a0a0a;
    const zeroBytes = ~(((word & 0x7f7f7f7f) + 0x7f7f7f7f) | word | 0x7f7f7f7f);
    count += Math.imul(zeroBytes >>> 7, 0x01010101) >>> 24;
  }
  for (let i = wordCount * 4; i < chunk.length; i++) if (chunk[i] === 0x0a) count++;
  return count;
}
