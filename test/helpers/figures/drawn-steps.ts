// Reads the curves of a timeline from its spec.

export interface Step {
  fromS: number;
  toS: number;
  value: number;
}

interface Layer {
  data: { values: unknown };
  mark: { type: string; color?: string; interpolate?: string };
}

interface Node {
  layer?: Layer[];
  hconcat?: Node[];
  vconcat?: Node[];
}

const FILLS = { ok: '$ended', late: '$second', failed: '$fail' };

function panelsIn({ layer, hconcat = [], vconcat = [] }: Node): Layer[][] {
  return layer ? [layer] : [...hconcat, ...vconcat].flatMap(panelsIn);
}

const isThroughput = (panel: Layer[]) => panel.some(({ mark }) => mark.type === 'line' && mark.interpolate);

function areasOf(panels: Layer[][], outcome: keyof typeof FILLS): Step[][] {
  return panels
    .flat()
    .filter(
      ({ mark }) => mark.type === 'area' && mark.color?.replace('$heatlow', FILLS.ok) === FILLS[outcome],
    )
    .map(({ data }) => stepsIn(String(data.values)));
}

/** For each panel of throughput that has one, the area of successful requests, or that of a series' failed ones. */
export function areasIn(spec: object, outcome: 'ok' | 'failed' = 'ok'): Step[][] {
  return areasOf(panelsIn(spec).filter(isThroughput), outcome);
}

/** The upper edges in the panels of outcomes, which stack the failed, the late and the other requests. */
export function outcomesIn(spec: object, outcome: keyof typeof FILLS): Step[][] {
  return areasOf(
    panelsIn(spec).filter((panel) => !isThroughput(panel)),
    outcome,
  );
}

/** The start and the end of each bracket, to a tenth of a second, from the lowest of the first panel on. */
export function bracketsIn(spec: object): number[][] {
  return panelsIn(spec)
    .flat()
    .filter(({ mark }) => mark.type === 'line' && ['$fail', '$leader'].includes(mark.color ?? ''))
    .map(({ data }) => (data.values as { x: number }[]).map(({ x }) => Number(x.toFixed(1)) + 0));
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
