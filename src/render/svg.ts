/** Returns the width and height of an SVG, in px. */
export function svgSize(svg: string): [number, number] {
  const match = /<svg[^>]*? width="([\d.]+)"[^>]*? height="([\d.]+)"/.exec(svg);
  if (!match) throw new Error('the SVG does not say how large it is');
  return [Number(match[1]), Number(match[2])];
}
