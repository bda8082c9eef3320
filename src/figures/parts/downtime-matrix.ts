import { lostWrites, outageOf } from '../../results/derived/impacts.js';
import { noteBelow, plotHeading } from './axis.js';
import type { Cell } from './comparison.js';
import type { Spec } from './figure.js';
import { meanText, rangeText, trialsWordsOf } from './impact-words.js';
import { wrapLabel, wrapWords } from './labels.js';
import { onRole, round } from './words.js';

export interface Matrix {
  /** Blocks stand below each other. Each is a list of columns. */
  blocks: Cell[][][];
  /** The order of the rows. */
  systems: string[];
  /** What is not drawn. */
  note: string | null;
}

const AREA_PX = 19;
const LINE_PX = 10;
const LABEL_LINE_PX = 9;
const MAX_SYSTEM_LENGTH = 16;
const MAX_NOTE_LENGTH = 60;
const NO_LEADER_MARK = '*';
/** So many letters of headings fit side by side. */
const HEADING_LETTERS = 52;
/** The time axis ends where the last curve falls below this share, which is too low to be seen. */
const MIN_VISIBLE_SHARE = 0.02;

/** Draws systems by faults. A cell has the curve whose area is its number, and above it that number, its range and any lost writes. */
export function matrixSpec({ blocks, systems, note }: Matrix): Spec {
  const cells = blocks.flat(2);
  const withLeader = cells.filter(({ leaderless }) => !leaderless);
  const [role = 'node', ...otherRoles] = new Set(withLeader.map(({ target_role }) => target_role));
  const isOpen = cells[0]!.estimates.downtime_s !== undefined;
  const measure = isOpen ? 'Downtime' : 'Longest time without an answer';
  const heading = `${measure} after a fault${otherRoles.length === 0 ? ` ${onRole(role)}` : ''}`;
  const notes = [
    isOpen
      ? 'Area: requests not served within 1 s (0 to 100 %), over time'
      : 'Area: trials that had no answer for so long (0 to 100 %)',
    `Number: the area, ${trialsWordsOf(cells)}${cells.some((one) => rangeText(outageOf(one)!)) ? '; beside it their range' : ''}`,
    cells.some((one) => outageOf(one)!.lower_bound) && '≥: a run ended before service was back',
    cells.some(lostWrites) && 'lost: acknowledged writes that are gone, in all trials together',
    withLeader.length < cells.length && `${NO_LEADER_MARK}: has no leader, so the fault hit one of its nodes`,
    ...(note ? wrapWords(note, MAX_NOTE_LENGTH).split('\n') : []),
  ];
  const ends = cells.map(
    ({ curve }) => curve[curve.findLastIndex(({ share }) => share >= MIN_VISIBLE_SHARE) + 1]!.s,
  );
  return {
    title: noteBelow(notes.filter((line) => typeof line === 'string')),
    spacing: 12,
    vconcat: blocks.map((block, i) => ({
      ...(i === 0 && { title: { ...plotHeading(heading), anchor: 'start' } }),
      ...blockSpec(block, systems, round(Math.max(1, ...ends), 4), blocks[0]!.length > 2 ? 2 : 4),
    })),
  } as Spec;
}

function blockSpec(
  columns: readonly Cell[][],
  systems: readonly string[],
  endS: number,
  tickCount: number,
): object {
  const cells = columns.flat();
  const rowLabel = (system: string) => {
    const mark = cells.some((one) => one.system === system && one.leaderless) ? NO_LEADER_MARK : '';
    const lines = wrapLabel(system, MAX_SYSTEM_LENGTH).split('\n');
    return `${lines.map((line) => wrapWords(line, MAX_SYSTEM_LENGTH + 2)).join('\n')}${mark}`;
  };
  const columnLabel = ({ heading }: Cell) => wrapWords(heading, Math.floor(HEADING_LETTERS / columns.length));
  const values = cells.flatMap((one) => {
    const place = { system: rowLabel(one.system), fault: columnLabel(one) };
    const [outage, lost] = [outageOf(one)!, lostWrites(one)];
    const mean = `${meanText(outage)} s`;
    const texts = {
      mean,
      meanPx: 2.5 * mean.length + 3 * mean.replace(/[. ]/g, '').length,
      range: rangeText(outage).replace(' to ', '–'),
      lost: lost > 0 ? `${lost.toLocaleString('en-US')} lost` : '',
    };
    const steps = one.curve.map(({ s, share }) => ({ ...place, s: round(s, 4), share: round(share, 3) }));
    return [{ ...place, ...texts }, ...steps];
  });
  // Vega-Lite moves cells to wrong places unless each place has data
  const gaps = systems
    .filter((system) => cells.some((one) => one.system === system))
    .flatMap((system) =>
      columns
        .filter((column) => column.every((one) => one.system !== system))
        .map(([one]) => ({ system: rowLabel(system), fault: columnLabel(one!), missing: 'not measured' })),
    );
  const labelLines = Math.max(...cells.map(({ system }) => rowLabel(system).split('\n').length));
  const height = Math.max(
    AREA_PX + LINE_PX * (cells.some(lostWrites) ? 2 : 1) + 1,
    LABEL_LINE_PX * labelLines,
  );
  const text = (field: string, mark: object) => ({
    transform: [{ filter: `datum.${field}` }],
    mark: { type: 'text', align: 'left', baseline: 'alphabetic', x: 0, y: LINE_PX - 2, ...mark },
    encoding: { text: { field } },
  });
  const facet = (field: string, sort: string[], header: object) => ({
    field,
    type: 'nominal',
    sort,
    header: {
      title: null,
      labelExpr: "split(datum.value, '\\n')",
      labelFontSize: 8.5,
      labelLineHeight: LABEL_LINE_PX,
      labelPadding: 4,
      ...header,
    },
  });
  return {
    data: { values: [...values, ...gaps] },
    spacing: { row: 6, column: 7 },
    bounds: 'flush',
    facet: {
      row: facet('system', systems.map(rowLabel), { labelAngle: 0, labelAlign: 'left' }),
      column: facet(
        'fault',
        columns.map(([one]) => columnLabel(one!)),
        { labelAnchor: 'start', labelAlign: 'left', labelFontWeight: 600 },
      ),
    },
    spec: {
      height,
      layer: [
        {
          transform: [{ filter: 'isValid(datum.s)' }],
          mark: { type: 'area', interpolate: 'step-after', color: '$fail', opacity: 1, clip: true },
          encoding: {
            x: {
              field: 's',
              type: 'quantitative',
              title: null,
              scale: { domain: [0, endS], nice: false },
              axis: {
                grid: false,
                tickCount,
                labelFontSize: 8,
                labelFlush: true,
                labelOverlap: true,
                labelExpr: "format(datum.value, ',~g') + ' s'",
              },
            },
            y: {
              field: 'share',
              type: 'quantitative',
              title: null,
              stack: null,
              scale: { domain: [0, 1], range: [height, height - AREA_PX] },
              axis: { values: [0, 1], labels: false, ticks: false, domain: false, grid: true },
            },
          },
        },
        text('mean', { fontSize: 9, fontWeight: 600 }),
        text('range', { fontSize: 7, color: '$muted', dx: { expr: 'datum.meanPx + 2' } }),
        text('missing', { fontSize: 7, color: '$muted' }),
        text('lost', { fontSize: 8.5, fontWeight: 600, color: '$fail', y: 2 * LINE_PX - 2 }),
      ],
    },
  };
}
