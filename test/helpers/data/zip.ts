import { crc32, deflateRawSync } from 'node:zlib';

/** Makes a .zip file. `statedSize` lets an entry lie about its length. */
export function zipOf(entries: readonly [name: string, content: Buffer, statedSize?: number][]): Buffer {
  const littleEndian = (bytes: 2 | 4, ...values: number[]) =>
    Buffer.from((bytes === 2 ? Uint16Array : Uint32Array).from(values).buffer);
  const [files, directory]: [Buffer[], Buffer[]] = [[], []];
  let offset = 0;
  for (const [text, content, size = content.length] of entries) {
    const [name, packed] = [Buffer.from(text), deflateRawSync(content)];
    // version, flags, method (deflate), time and date; checksum and sizes; the lengths of the name and of extra fields
    const header = [
      littleEndian(2, 20, 0, 8, 0, 33),
      littleEndian(4, crc32(content), packed.length, size),
      littleEndian(2, name.length, 0),
    ];
    const file = Buffer.concat([Buffer.from('PK\x03\x04'), ...header, name, packed]);
    files.push(file);
    directory.push(
      Buffer.from('PK\x01\x02\x14\0'),
      ...header,
      Buffer.alloc(10),
      littleEndian(4, offset),
      name,
    );
    offset += file.length;
  }
  const listing = Buffer.concat(directory);
  const end = [littleEndian(2, 0, 0, files.length, files.length), littleEndian(4, listing.length, offset)];
  return Buffer.concat([...files, listing, Buffer.from('PK\x05\x06'), ...end, Buffer.alloc(2)]);
}
