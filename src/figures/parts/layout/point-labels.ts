import { FONT_PX } from './layout.js';
import { textPx } from './wrap.js';

/** A position in px, from the top left corner of a plot. */
type Position = readonly [x: number, y: number];

/** The points of a plot, and the lines that labels should avoid, if the plot has a certain width. */
export interface Scene {
  width: number;
  height: number;
  points: readonly Position[];
  /** `cost` tells how bad it is if a label lies on the line. */
  lines: readonly { from: Position; to: Position; cost: number }[];
}

const DIGIT_HEIGHT_PX = FONT_PX;
/** Half the side of the square around a point that stays free. */
const POINT_RADIUS_PX = 3;
/** The distances between a point and the edge of its label, and the directions, that are tried. */
const GAPS_PX = [3, 5.5, 8, 11, 15, 20];
const DIRECTIONS = 16;

interface Box {
  centre: Position;
  half: Position;
}

const overlap = (a: Box, b: Box) =>
  Math.abs(a.centre[0] - b.centre[0]) < a.half[0] + b.half[0] &&
  Math.abs(a.centre[1] - b.centre[1]) < a.half[1] + b.half[1];
const distance = (a: Position, b: Position) => Math.hypot(a[0] - b[0], a[1] - b[1]);

function crosses({ centre: [x, y], half }: Box, { from, to }: Scene['lines'][number]): boolean {
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
  const bounds = {
    centre: [from[0] + dx / 2, from[1] + dy / 2],
    half: [Math.abs(dx) / 2, Math.abs(dy) / 2],
  } as const;
  const isOnLine =
    Math.abs(dx * (y - from[1]) - dy * (x - from[0])) <= Math.abs(dx) * half[1] + Math.abs(dy) * half[0];
  return isOnLine && overlap({ centre: [x, y], half }, bounds);
}

/**
 * Returns the offset of each point's label, so that in all `scenes` no label covers a point or another label. Null if there is no room, or no text.
 * Vega-Lite cannot place labels, and a spec does not know its width, so `scenes` has the same plot at several widths.
 * @param areWarnings such a label is left out unless its own point is the nearest, because it would blame another
 */
export function placeLabels(
  texts: readonly string[],
  scenes: readonly Scene[],
  areWarnings: readonly boolean[] = [],
): (Position | null)[] {
  const offsets: (Position | null)[] = texts.map(() => null);
  const halfOf = (i: number): Position => [
    (1.06 * textPx(texts[i]!, FONT_PX)) / 2 + 0.5,
    DIGIT_HEIGHT_PX / 2,
  ];
  const boxOf = ({ points }: Scene, i: number, [dx, dy]: Position): Box => ({
    centre: [points[i]![0] + dx, points[i]![1] + dy],
    half: halfOf(i),
  });
  const costIn = (scene: Scene, i: number, offset: Position) => {
    const box = boxOf(scene, i, offset);
    const [x, y] = box.centre;
    if (
      x < box.half[0] ||
      x > scene.width - Math.max(0, box.half[0] - 7) ||
      y < 0 ||
      y > scene.height - box.half[1]
    )
      return Infinity;
    if (scene.points.some((centre) => overlap(box, { centre, half: [POINT_RADIUS_PX, POINT_RADIUS_PX] })))
      return Infinity;
    if (offsets.some((other, j) => other && overlap(box, boxOf(scene, j, other)))) return Infinity;
    const gaps = areWarnings[i] ? scene.points.map((point) => distance(point, box.centre)) : [];
    if (Math.min(...gaps) < (gaps[i] ?? 0)) return Infinity;
    const own = Math.hypot(...offset);
    const toOthers = Math.min(
      ...scene.points.map((point, j) => (j === i || !texts[j] ? Infinity : distance(point, box.centre))),
    );
    // a label that is nearer to another labelled point would be taken for that point's
    const doubt = toOthers < own ? 200 : 2 * Math.max(0, own + 3 - toOthers);
    return scene.lines.reduce((sum, line) => sum + (crosses(box, line) ? line.cost : 0), own + doubt);
  };
  // going along a curve in order, labels of points that are close together alternate between its sides
  for (const i of [...texts.keys()].filter((one) => texts[one]).reverse()) {
    let lowest = Infinity;
    let best: Position | null = null;
    for (const gap of GAPS_PX)
      for (let turn = 0; turn < DIRECTIONS; turn++) {
        const angle = Math.PI * (1 + (2 * turn) / DIRECTIONS);
        const along = (share: number, half: number) => Math.round(2 * share * (half + gap)) / 2 + 0; // `+ 0` turns -0 into 0
        const offset = [along(Math.cos(angle), halfOf(i)[0]), along(Math.sin(angle), halfOf(i)[1])] as const;
        let cost = 0;
        for (const scene of scenes) if (cost < lowest) cost += costIn(scene, i, offset);
        if (cost < lowest - 1e-6) [lowest, best] = [cost, offset];
      }
    offsets[i] = best;
  }
  return offsets;
}
