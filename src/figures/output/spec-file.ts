import { basename, dirname, join } from 'node:path';
import { z } from '../../common/bundled/zod.js';
import { UserError } from '../../common/errors.js';
import { readInput } from '../../common/inputs.js';
import { parseJson } from '../../common/parse-json.js';
import { say } from '../../common/say.js';
import type { Spec } from '../parts/figure.js';
import { refuseUnknownFields } from '../render/fields.js';
import { fixedLayoutOf } from '../render/fixed-layout.js';
import { fontStack, INTER } from '../render/fonts.js';
import { type RenderOptions, renderSpec } from '../render/render.js';
import { restoreColourNames } from '../render/theme.js';
import { renderPictures } from './draw.js';
import { OutputFolder } from './folder.js';

/** Draws a spec that the user edited, such as the `.vl.json` of a figure. Returns the paths of the pictures. */
export async function drawSpecFile(file: string, out = dirname(file), options: RenderOptions = {}) {
  const json = parseJson(readInput(file), file, z.looseObject({ config: z.looseObject({}).optional() }));
  const { fonts } = options;
  const spec = { ...json, config: { ...json.config, font: fontStack(fonts ?? INTER) } } as unknown as Spec;
  refuseUnknownFields(spec, file);
  const width = options.width ?? fixedLayoutOf(spec)?.width;
  const rendered = await renderSpec(restoreColourNames(spec), { ...options, width }).catch((cause: Error) => {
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
