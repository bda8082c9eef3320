import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';

export async function checksum(path: string): Promise<{ bytes: number; sha256: string }> {
  const hash = createHash('sha256');
  const stream = createReadStream(path, { highWaterMark: 1 << 20 });
  for await (const chunk of stream) hash.update(chunk);
  return { bytes: stream.bytesRead, sha256: hash.digest('hex') };
}
