import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';

export async function checksum(path: string): Promise<{ bytes: number; sha256: string }> {
  const hash = createHash('sha256');
  // each read allocates a buffer of this size, however small the file is
  const highWaterMark = Math.min((await stat(path)).size + 1, 1 << 20);
  const stream = createReadStream(path, { highWaterMark });
  for await (const chunk of stream) hash.update(chunk);
  return { bytes: stream.bytesRead, sha256: hash.digest('hex') };
}
