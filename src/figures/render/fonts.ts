import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { UserError } from '../../common/errors.js';
import { loadCanvas } from './load-canvas.js';

const require = createRequire(import.meta.url);

export interface Fonts {
  readonly family: string;
  readonly regular: string;
  readonly semibold: string;
}

/** The default font. It comes with the package, so that figures look the same on every machine. */
export const INTER: Fonts = {
  family: 'Inter',
  regular: require.resolve('@expo-google-fonts/inter/400Regular/Inter_400Regular.ttf'),
  semibold: require.resolve('@expo-google-fonts/inter/600SemiBold/Inter_600SemiBold.ttf'),
};

/** Reads the user's font from its regular file and an optional semibold file. @throws UserError for more files, or an unreadable one */
export async function readFonts(files: readonly string[]): Promise<Fonts> {
  const [regular, semibold = regular, ...extraFiles] = files;
  if (!regular || !semibold || extraFiles.length > 0)
    throw new UserError(
      `--font: expected one font file, or two (regular,semibold); received ${files.length}`,
    );
  const fonts = [regular, semibold].map((file) =>
    openFont(file).catch(({ message }: Error) => {
      throw new UserError(
        `--font: ${file} cannot be read as a font (${message}): expected a .ttf or .otf file. If an .otf file fails, try the same font as .ttf`,
      );
    }),
  );
  const [font] = await Promise.all(fonts);
  // the name is only used in CSS, so characters that could break a quoted name there are dropped. That can be all of them
  return { family: font!.family.replace(/[^\w -]/g, '').trim() || 'font', regular, semibold };
}

const fontCache = new Map<string, ReturnType<typeof parseFont>>();

/** Parses a font file. The result is cached, because parsing takes half a second. */
function openFont(file: string) {
  const font = fontCache.get(file) ?? parseFont(file);
  fontCache.set(file, font);
  return font;
}

async function parseFont(file: string) {
  const { createFont } = await import('../../common/bundled/fonteditor.js');
  const content = await readFile(file);
  const type = content.toString('latin1', 0, 4) === 'OTTO' ? 'otf' : 'ttf';
  const font = createFont(content, { type, kerning: true });
  const { name, cmap: glyphs } = font.get();
  const toTrueType = () => font.write({ type: 'ttf', kerning: true, toBuffer: true }) as Buffer;
  return { family: name.fontFamily ?? '', glyphs, toTrueType };
}

/** Returns a CSS `font-family`. Inter is the fallback for characters that the user's font lacks, such as a minus or an arrow. */
export function fontStack({ family }: Fonts): string {
  return family === INTER.family ? family : `"${family}", ${INTER.family}`;
}

const registrations = new Map<string, Promise<void>>();

/** Registers fonts, so that Vega can measure text. Call this before making a view. */
export async function registerFonts(fonts: Fonts = INTER): Promise<void> {
  for (const { family, regular, semibold } of [fonts, INTER])
    for (const weight of [400, 600]) {
      const key = `${family} ${weight}`;
      const file = weight === 400 ? regular : semibold;
      if (!registrations.has(key)) registrations.set(key, registerFont(file, family, weight));
      await registrations.get(key);
    }
}

/** Registers a font as static TrueType with the given weight. The PDF library turns other formats into Type 3, which publishers refuse. */
async function registerFont(file: string, family: string, weight: number): Promise<void> {
  const { GlobalFonts } = await loadCanvas();
  let font: Buffer = await readFile(file);
  const tables = tableOffsets(font);
  if (!tables['glyf'] || tables['fvar']) font = (await openFont(file)).toTrueType();
  const os2Offset = tableOffsets(font)['OS/2'];
  if (os2Offset) font.writeUInt16BE(weight, os2Offset + 4); // the field usWeightClass
  GlobalFonts.register(font, family, { weight: String(weight) });
}

/** The offsets of a font's tables, by name. The list of tables begins at byte 12, and has 16 bytes for each table. */
function tableOffsets(font: Buffer): Record<string, number> {
  const entryAt = (at: number) => [font.toString('latin1', at, at + 4), font.readUInt32BE(at + 8)];
  return Object.fromEntries(Array.from({ length: font.readUInt16BE(4) }, (_, i) => entryAt(12 + 16 * i)));
}

/** Only these characters need a check, because Inter has Latin, Greek and Cyrillic letters, and the symbols that figures use. */
const RARE_CHARACTERS = /[\u{250}-\u{36f}\u{500}-\u{1fff}\u{2300}-\u{10ffff}]/gu;

/** Returns a warning about characters that neither `fonts` nor Inter has. A PNG or PDF shows boxes in their place. */
export async function glyphWarning(svg: string, fonts: Fonts = INTER): Promise<string | undefined> {
  const texts = [...svg.matchAll(/>([^<>]+)</g)].map(([, text]) => text).join('');
  const rare = new Set(texts.match(RARE_CHARACTERS));
  if (rare.size === 0) return undefined;
  const parsed = await Promise.all([fonts, INTER].map(({ regular }) => openFont(regular)));
  const missing = [...rare].filter((char) => !parsed.some(({ glyphs }) => char.codePointAt(0)! in glyphs));
  if (missing.length === 0) return undefined;
  return `neither the chosen font nor Inter has ${missing.join(' ')}: choose a font with these signs (figures --font FILE)`;
}
