/** Returns the width and height of an SVG, in px. */
export function svgSize(svg: string): [number, number] {
  const [, width, height] = /<svg[^>]*? width="([\d.]+)"[^>]*? height="([\d.]+)"/.exec(svg)!;
  return [Number(width), Number(height)];
}

/** Returns the size of the smallest letters, before the picture is scaled. */
export function smallestFontPx(svg: string): number {
  const sizes = [...svg.matchAll(/ font-size="([\d.]+)px"[^>]*(?<!\/)>/g)].map(([, px]) => Number(px));
  return sizes.reduce((a, b) => Math.min(a, b), sizes[0] ?? 1);
}
