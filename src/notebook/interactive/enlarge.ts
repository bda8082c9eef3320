/** The properties of Vega, and the signals of Vega-Lite, that are lengths in px. */
const LENGTH =
  /^(d?[xy][2c]?|title[XY]|tickSize|gradientLength)$|(width|height|_step|fontSize|offset|padding|limit)$/i;
const AREA = /^(size|symbolSize)$/;

/** An expression that reads a scale or the size of the plot grows by itself. */
const RELATIVE = /width|height|_step|scale\(|range\(/i;

/** Multiplies the lengths in a Vega spec, because the renderer of JupyterLab cannot scale a drawing. */
export function enlarge<T>(spec: T, factor: number): T {
  const times = (value: unknown, by: number): unknown => {
    if (typeof value === 'number') return Number((value * by).toFixed(2));
    if (Array.isArray(value)) return value.map((one) => times(one, by));
    const ref = Object(value);
    if (ref.scale) return value;
    if (typeof ref.value === 'number') return { ...ref, value: times(ref.value, by) };
    if (ref.signal && !RELATIVE.test(ref.signal)) return { ...ref, signal: `${by} * (${ref.signal})` };
    return value;
  };
  return JSON.parse(JSON.stringify(spec), function (key, value) {
    const name = key === 'value' ? (this.name ?? '') : key;
    // the padding between names is a share of their step
    if (this.type === 'band' || this.type === 'point') return value;
    // the number of ticks is the length of the axis, divided by their distance
    if (key === 'tickCount' && value.signal) return { signal: value.signal.replace('/', `/ ${factor} /`) };
    if (LENGTH.test(name)) return times(value, factor);
    return AREA.test(name) ? times(value, factor ** 2) : value;
  });
}
