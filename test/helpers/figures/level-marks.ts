// Reads curves against the levels of a number from a spec.

import { groupBy } from '../../../src/common/group.js';

interface Datum extends Record<'level' | 'x' | 'y' | 'y_low' | 'y_high' | 'strokeWidth', number> {
  label?: string;
  warning?: string;
  text?: string;
  fill?: string;
}

interface Stack {
  vconcat: { hconcat: { layer?: { data: { values: Datum[] } }[] }[] }[];
}

export function levelPanelsIn(spec: object) {
  const panels = (spec as Stack).vconcat
    .flatMap(({ hconcat }) => hconcat)
    .map(({ layer = [] }) => layer.flatMap(({ data }) => data.values))
    .filter((marks) => marks.some((mark) => 'level' in mark));
  return panels.map((marks) => {
    const points = marks.filter(({ label }) => label !== undefined);
    const curves = [...groupBy(points, ({ label = '' }) => label)].map(
      ([label, own]) => [label, own.map(({ level, y }) => `${level}: ${y}`).join(', ')] as const,
    );
    return {
      points,
      curves: Object.fromEntries(curves),
      segments: marks.filter(({ strokeWidth }) => strokeWidth > 1).length,
      warnings: marks.flatMap(({ level, warning }) => (warning ? `${level}: ${warning}` : [])),
      text: marks.flatMap(({ text }) => text ?? []).join(' '),
    };
  });
}
