import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';

/** Makes the folder of `path`, unless that is a root such as `E:\`, which Windows refuses to make even though it exists. */
export function makeParent(path: string): void {
  const parent = dirname(path);
  if (parent !== dirname(parent)) mkdirSync(parent, { recursive: true });
}
