/** Returns the visible labels of each numeric axis in a picture. */
export function tickLabelsIn(svg: string): string[][] {
  const axes = svg
    .split('aria-roledescription="axis"')
    .filter((one) => /^[^>]* (for a (linear|log) scale|aria-label="(?![XY]-axis))/.test(one));
  return axes.map((axis) => {
    const [labels = ''] = /role-axis-label.*?<\/g>/s.exec(axis) ?? [];
    return [...labels.matchAll(/opacity="1"[^>]*>([^<]+)</g)].map(([, text = '']) => text);
  });
}
