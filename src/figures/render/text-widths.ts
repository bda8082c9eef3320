import { type Fonts, fontStack, INTER, registerFonts } from './fonts.js';
import { loadCanvas } from './load-canvas.js';

/** A viewer that lacks the figure's font uses these. */
const FALLBACK_FONTS = "'Helvetica Neue', Arial, sans-serif";

/** Sets the width of each text in an SVG, so that the text fits even in another font. */
export async function fixTextWidths(svg: string, fonts: Fonts = INTER): Promise<string> {
  await registerFonts(fonts);
  const { createCanvas } = await loadCanvas();
  const context = createCanvas(1, 1).getContext('2d');
  const family = /^\d|\W/.test(fonts.family) ? `'${fonts.family}'` : fonts.family;
  return svg.replace(
    /<text((?: [\w:-]+="[^"]*")*)>(.*?)<\/text>/gs,
    (_, attributes: string, content: string) => {
      const [, size] = /font-size="([^"]+)"/.exec(attributes) ?? [];
      const [, weight = 'normal'] = /font-weight="([^"]+)"/.exec(attributes) ?? [];
      context.font = `${weight} ${size} ${fontStack(fonts)}`;
      const widthAttributes = (text: string) =>
        ` textLength="${context.measureText(unescapeXml(text)).width.toFixed(1)}" lengthAdjust="spacingAndGlyphs"`;
      const lines = content.replace(
        /<tspan((?: [\w:-]+="[^"]*")*)>([^<]+)<\/tspan>/g,
        (_, position: string, line: string) => `<tspan${position}${widthAttributes(line)}>${line}</tspan>`,
      );
      const ownWidth = lines === content && content !== '' ? widthAttributes(content) : '';
      return `<text${attributes.replace(/font-family="[^"]*"/, `font-family="${family}, ${FALLBACK_FONTS}"`)}${ownWidth}>${lines}</text>`;
    },
  );
}

function unescapeXml(text: string): string {
  return text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
}
