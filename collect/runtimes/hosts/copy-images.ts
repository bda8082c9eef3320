import { execa } from 'execa';
import { UserError } from '../../../src/common/errors.js';
import { findImage } from '../../image/build.js';
import type { Tunnel } from './tunnel.js';

/** Copies missing or outdated images to a host. They are sent in one archive, so that shared layers are sent only once. */
export async function copyImages(to: Tunnel, images: Map<string, string>, say: (text: string) => void) {
  const { host, socket, engine } = to;
  const missing: string[] = [];
  for (const [image, id] of images) if ((await findImage(engine, image))?.Id !== id) missing.push(image);
  if (missing.length === 0) return;
  say(`copying ${missing.join(', ')} to ${host.name} …`);
  const save = execa('docker', ['save', ...missing], { buffer: { stdout: false }, reject: false });
  const load = await save.pipe('docker', ['-H', `unix://${socket}`, 'load'], { reject: false });
  const failures = Object.entries({ save: await save, load }).filter(([, { failed }]) => failed);
  if (failures.length === 0) return;
  const reasons = failures.map(([verb, { stderr }]) => `docker ${verb}: ${stderr.trim().split('\n').at(-1)}`);
  throw new UserError(
    `the images could not be copied to host ${host.name}: ${reasons.join('; ')}; check that both machines have enough disk space`,
  );
}
