import { basename, dirname, join } from 'node:path';
import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { fixedLayoutOf } from '../render/fixed-layout.js';
import { type RenderOptions, renderSpec } from '../render/render.js';
import { renderPictures } from './draw.js';
import { OutputFolder } from './folder.js';
import { readSpec } from './saved-plot.js';

/** Draws a spec that the user edited, such as the `.vl.json` of a figure. Returns the paths of the pictures. */
export async function drawSpecFile(file: string, out = dirname(file), options: RenderOptions = {}) {
  const { fonts } = options;
  const spec = readSpec(file);
  const width = options.width ?? fixedLayoutOf(spec)?.width;
  const rendered = await renderSpec(spec, { ...options, width }).catch((cause: Error) => {
    throw new UserError(`${file} cannot be drawn: ${cause.message}`, { cause });
  });
  if (rendered.note) say(`warning: ${file}: ${rendered.note}`);
  const name = basename(file).replace(/(\.vl)?\.json$/i, '');
  const pictures = Object.entries(await renderPictures(rendered, name, fonts));
  const files = Object.fromEntries(pictures.map(([extension, content]) => [`${name}.${extension}`, content]));
  // listed apart from a figure of the same name, whose other files must stay
  await new OutputFolder(out).write(`(spec ${name})`, { files });
  return Object.keys(files).map((picture) => join(out, picture));
}
