import { execa } from 'execa';
import { UserError } from '../../../src/common/errors.js';
import { findImage } from '../../image/build.js';
import type { Forward } from './forward.js';

/** Copies missing or outdated images to a host. They are sent in one archive, so that shared layers are sent only once. */
export async function copyImages(
  { host, socket, engine }: Forward,
  images: ReadonlyMap<string, string>,
  say: (text: string) => void,
): Promise<void> {
  const missing: string[] = [];
  for (const [image, id] of images) if ((await findImage(engine, image))?.Id !== id) missing.push(image);
  if (missing.length === 0) return;
  say(`copying ${missing.join(', ')} to ${host.name} …`);
  const save = execa('docker', ['save', ...missing], { buffer: false, encoding: 'buffer', reject: false });
  const load = await execa('docker', ['-H', `unix://${socket}`, 'load'], {
    input: save.stdout,
    reject: false,
    all: true,
  });
  if (!(await save).failed && !load.failed) return;
  throw new UserError(
    `the images could not be copied to host ${host.name}: ${load.all.trim().split('\n').at(-1)}; check that its disk has enough space`,
  );
}
