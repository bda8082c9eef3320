// The panel of `overview` that shows the responses around the loss of a leader.

import { runOutageWords } from '../../answers/disruption-words.js';
import { round } from '../../answers/words.js';
import type { Queryable } from '../../results/core/query.js';
import { type LeaderOutage, outageS } from '../../results/derived/impacts.js';
import { watchedS } from '../../results/derived/trials.js';
import { responseTimes } from '../../results/runs/responses.js';
import { boldLinesOf, LINE_PX, linesOf, type Strip, textLayer, textLines } from './layout.js';
import { encodeAxis, horizontalTicks } from './ticks.js';

export interface OutageTicks {
  domain: [number, number];
  kind: string;
  runs: { label: string; times: number[] }[];
}

const MAX_RUNS = 3;
const MAX_TICKS = 200;

/** Takes the first trials whose requests are stored. Undefined if there are none. */
export async function outageTicks(
  data: Queryable,
  { runs, trials }: LeaderOutage,
): Promise<OutageTicks | undefined> {
  // the axis stays within the load, whose absence would look like an outage
  const end = Math.min(1.6 * Math.max(1, ...runs.map(outageS)), ...trials.map(watchedS));
  const start = Math.min(end / 4, ...trials.map(({ inject_at_s }) => inject_at_s ?? 0));
  const ticks: OutageTicks = { domain: [-round(start), round(end)], kind: '', runs: [] };
  for (const [i, run] of runs.slice(0, MAX_RUNS).entries()) {
    const responses = await responseTimes(data, run.run_id, ticks.domain, round(end / MAX_TICKS, 1));
    if (!responses[0]) continue;
    ticks.kind = responses[0].kind;
    ticks.runs.push({
      label: `Trial ${trials[i]?.trial}: ${runOutageWords(run)}`,
      times: responses.map(({ time_s }) => time_s),
    });
  }
  return ticks.runs.length > 0 ? ticks : undefined;
}

export function outageStrip(
  { domain, kind, runs }: OutageTicks,
  heading: string,
  width: number,
  height: number,
): Strip {
  const axis = { domain, isLog: false };
  const [title, key] = [boldLinesOf(heading, width), linesOf(`Ticks: successful ${kind}s`, width)];
  const top = -(title.length + key.length + 0.5) * LINE_PX;
  const rowPx = height / runs.length;
  const texts = [
    ...textLines(title, top, { bold: true }),
    ...textLines(key, top + title.length * LINE_PX),
    ...runs.flatMap(({ label }, i) => {
      const lines = linesOf(label, width);
      return textLines(lines, (i + 1) * rowPx - (lines.length + 1.5) * LINE_PX, { colour: '$muted' });
    }),
  ];
  const ticks = {
    data: { values: runs.map(({ times }, i) => ({ time: times, row: round((i + 1) * rowPx - LINE_PX) })) },
    transform: [{ flatten: ['time'] }],
    mark: { type: 'tick', orient: 'vertical', size: LINE_PX, thickness: 0.7, color: '$ink', aria: false },
    encoding: {
      x: {
        field: 'time',
        ...encodeAxis(axis, horizontalTicks(axis, width), { title: 'Time after the fault (s)' }),
      },
      y: { field: 'row', type: 'quantitative', scale: { domain: [height, 0], nice: false }, axis: null },
    },
  };
  return {
    panels: [{ width, height, layer: [ticks, textLayer(texts)] }],
    height: height - top + 2.5 * LINE_PX,
  };
}
