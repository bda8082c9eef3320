import { UserError } from '../../src/common/errors.js';
import type { Resources } from '../observe/resources.js';
import { RESUME_ADVICE } from './campaign.js';

const MIN_FREE_BYTES = 500e6;

export async function requireFreeSpace(folder: string, machine: Resources): Promise<void> {
  if ((await machine.freeDiskBytes(folder)) >= MIN_FREE_BYTES) return;
  throw new UserError(
    `less than ${MIN_FREE_BYTES / 1e6} MB are free on the disk of ${folder}. All finished runs are kept. Free some space first. ${RESUME_ADVICE}`,
  );
}
