import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import opentype from 'opentype.js';
import { type TestContext, test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { copyableCharactersOf } from '../../../test/helpers/figures/pdf-letters.js';
import { type Fonts, INTER, readFonts } from './fonts.js';
import { renderAtWidth, renderSpec } from './render.js';
import type { Spec } from './spec.js';

const loss = {
  data: { values: [{ text: '−73 pp', weight: 'semibold' }] },
  mark: 'text',
  encoding: { text: { field: 'text' }, y: { field: 'weight', title: null, axis: { labelFontWeight: 600 } } },
} as unknown as Spec;

test('a PDF embeds the user’s .otf font, and Inter for signs that it lacks', async (context) => {
  const { pdf, svg } = await renderSpec(loss, { fonts: await ownFont(context) });
  const page = Buffer.from(await pdf('loss'));
  const fonts = [...page.toString('latin1').matchAll(/\/BaseFont \/[A-Z]{6}\+([\w-]+)/g)].map(
    ([, name]) => name,
  );
  assert.deepEqual([...new Set(fonts)].sort(), ['Inter-Regular', 'PaperTwelveRegular']);
  assert.doesNotMatch(page.toString('latin1'), /\/Type3/);
  assert.equal(copyableCharactersOf(page), ' 37bdeilmops−');
  assert.match(svg, />−73 pp</);
});

test('a PNG uses the user’s font, and Inter for signs that it lacks', async (context) => {
  const own = await ownFont(context);
  const png = async (text: string, fonts: Fonts) => {
    const mark = { type: 'text', text, fontSize: 40 } as const;
    const { png } = await renderSpec({ data: { values: [{}] }, mark } as Spec, { fonts });
    return Buffer.from(await png()).toString('base64');
  };
  assert.equal(await png('−', own), await png('−', INTER));
  assert.notEqual(await png('a', own), await png('a', INTER));
});

test('a font is used even if its name has no Latin letters', async (context) => {
  const png = async (fonts: Fonts) => Buffer.from(await (await renderSpec(loss, { fonts })).png());
  const [chinese, latin] = [await ownFont(context, '思源黑体'), await ownFont(context)];
  assert.ok((await png(chinese)).equals(await png(latin)));
});

async function ownFont(context: TestContext, familyName = 'Paper Twelve'): Promise<Fonts> {
  const file = join(temporaryFolder(context), 'own.otf');
  await writeFile(file, postscriptFont(familyName));
  return readFonts([file]);
}

/** Returns an .otf font with PostScript outlines. It draws letters, digits and the hyphen as boxes, and has no minus. */
function postscriptFont(familyName: string): Buffer {
  const glyph = (name: string, unicode?: number) => {
    const path = new opentype.Path();
    path.moveTo(50, 0);
    path.lineTo(50, 700);
    path.lineTo(450, 700);
    path.lineTo(450, 0);
    path.close();
    return new opentype.Glyph({ name, advanceWidth: 500, path, ...(unicode ? { unicode } : {}) });
  };
  const letters = [...' -0123456789abcdefghijklmnopqrstuvwxyz'].map((letter) => letter.codePointAt(0)!);
  const font = new opentype.Font({
    familyName,
    styleName: 'Regular',
    weightClass: 400,
    unitsPerEm: 1000,
    ascender: 800,
    descender: -200,
    glyphs: [
      glyph('.notdef'),
      ...letters.map((code) => glyph(`uni${code.toString(16).padStart(4, '0')}`, code)),
    ],
  });
  return Buffer.from(font.toArrayBuffer());
}

test('a figure that comes out a tenth too wide in a user’s font is laid out for less width', async () => {
  const specAt = (px: number) => ({ data: { values: [{}] }, mark: 'point', width: 1.1 * px }) as const;
  const inRow = (px: number) => ({
    vconcat: [specAt(px), { data: { values: [{}] }, mark: 'point' as const }],
  });
  await assert.rejects(renderAtWidth(inRow, { width: 300 }), /more width/);
  assert.match((await renderAtWidth(inRow, { width: 300, fonts: INTER })).svg, /^<svg[^>]* width="300"/);
});
