// Keeps the names on an x axis horizontal for as long as they fit.

/** About the width of a letter on an axis, with its share of the gap between two names. */
const LETTER_PX = 5.4;

/**
 * If two neighbours would collide, breaks names into two lines, and if that is not enough, turns them.
 * Vega decides, because `save` lays a plot out again for another width.
 */
export function axisOfNames(values: readonly unknown[]): object {
  const names = values.map(String);
  const breaks = names.map(middleSpace);
  const whole = names.map((name) => name.length);
  const halves = names.map((name, i) => longerLine(name, breaks[i] ?? -1));
  const [collides, isTurned] = [whole, halves].map(
    (lengths) => `abs(span(range('x'))) < ${roomFor(lengths)}`,
  );
  const breakAt = `${JSON.stringify(breaks)}[indexof(${JSON.stringify(names)}, '' + datum.value)]`;
  const lines = `[slice(datum.label, 0, ${breakAt}), slice(datum.label, ${breakAt} + 1)]`;
  return {
    labelAngle: { expr: `${isTurned} ? 270 : 0` },
    labelAlign: { expr: `${isTurned} ? 'right' : 'center'` },
    labelBaseline: { expr: `${isTurned} ? 'middle' : 'top'` },
    ...(breaks.some((at) => at > 0) && {
      labelExpr: `${collides} && !(${isTurned}) && ${breakAt} > 0 ? ${lines} : datum.label`,
    }),
  };
}

/** The position of the space that gives the shortest lines; -1 without one. */
function middleSpace(name: string): number {
  const spaces = [...name.matchAll(/ /g)].map(({ index }) => index);
  return spaces.sort((a, b) => longerLine(name, a) - longerLine(name, b))[0] ?? -1;
}

function longerLine(name: string, breakAt: number): number {
  return Math.max(breakAt, name.length - breakAt - 1);
}

/** The length of axis, in px, on which names with these numbers of letters stay apart. */
function roomFor(lengths: readonly number[]): number {
  const step = lengths.reduce((most, length, i) => Math.max(most, (length + (lengths[i - 1] ?? 0)) / 2), 0);
  return Math.ceil(LETTER_PX * step * lengths.length);
}
