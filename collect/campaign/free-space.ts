import { statfs } from 'node:fs/promises';
import { UserError } from '../../src/common/errors.js';
import { RESUME_ADVICE } from './campaign.js';

const MIN_FREE_BYTES = 500e6;

export async function requireFreeSpace(folder: string): Promise<void> {
  const { bavail, bsize } = await statfs(folder);
  if (bavail * bsize >= MIN_FREE_BYTES) return;
  throw new UserError(
    `less than ${MIN_FREE_BYTES / 1e6} MB are free on the disk of ${folder}. All finished runs are kept. Free some space first. ${RESUME_ADVICE}`,
  );
}
