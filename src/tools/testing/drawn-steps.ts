// Reads the curves of a timeline from its spec.

export interface Step {
  fromS: number;
  toS: number;
  value: number;
}

interface Layer {
  data: { values: unknown };
  mark: { type: string; color?: string };
}

/** For each panel that has one, the area of successful requests, or that of failed ones. */
export function areasIn(spec: object, outcome: 'ok' | 'failed' = 'ok'): Step[][] {
  const { vconcat } = spec as { vconcat: { hconcat: { layer?: Layer[] }[] }[] };
  return vconcat
    .flatMap(({ hconcat }) => hconcat.flatMap(({ layer = [] }) => layer))
    .filter(({ mark }) => mark.type === 'area' && (mark.color === '$fail') === (outcome === 'failed'))
    .map(({ data }) => stepsIn(String(data.values)));
}

/** When throughput first reaches zero, and when it last leaves it. */
export function silenceIn(steps: readonly Step[]): (number | undefined)[] {
  const silent = steps.filter(({ value }) => value === 0);
  return [silent[0]?.fromS, silent.at(-1)?.toS];
}

function stepsIn(csv: string): Step[] {
  const points = csv
    .split('\n')
    .slice(1)
    .map((line) => line.split(','));
  return points.flatMap(([x, y], i) => {
    const [nextX, nextY] = points[i + 1] ?? [];
    return y && nextY ? { fromS: Number(x), toS: Number(nextX), value: Number(y) } : [];
  });
}
