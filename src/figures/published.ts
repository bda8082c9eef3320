import { faultWords, onRole, roleAndFaultWords, round, uncapitalize } from '../answers/words.js';
import { spreadsheetCsv } from '../common/csv.js';
import { groupBy } from '../common/group.js';
import { escapeLatex } from '../common/latex.js';
import type { Ratio } from '../results/core/interval.js';
import { repeats2022 } from '../results/core/setting.js';
import { matchesFaultAndRole } from '../results/derived/published.js';
import { type Comparison, comparePublished, STATISTIC_NAMES } from '../results/performance/beside-2022.js';
import { performanceMeans } from '../results/performance/means.js';
import { faultDescription } from '../vocabulary/faults.js';
import { logTicks, noteBelow, plotHeading } from './parts/axis.js';
import { COLUMN_PX, figure, MissingData, type Plot, type Spec } from './parts/figure.js';
import { PADDING_PX, sentences, systemTitles } from './parts/five-plots.js';
import { dumbbells, layersWithRows } from './parts/layers.js';
import { noteSentences, signsNote, signsOf } from './parts/marks.js';
import { scaleEstimate } from './parts/scale-estimate.js';
import { wrapPx } from './parts/wrap.js';

interface Row extends Comparison {
  system: string;
  notes: string[];
}

const OUR_SYMBOL = { shape: 'circle', fill: '$measured', size: 60 };
const SYMBOL_2022 = { name: '2022', shape: 'diamond', fill: '$published', size: 24 };

export default figure({
  name: 'published',
  order: 9,
  title: 'Effects of faults, in 2022 and here',
  question: 'Which effects that were published in 2022 are found again?',
  query: async (data) => {
    const all = await comparePublished(data);
    // if nothing succeeded, the ratio is 0 or missing, and has no place on a logarithmic scale
    const isDrawable = ({ fault, oursRatio }: Comparison) =>
      fault !== 'none' && oursRatio !== null && oursRatio.value > 0 && Number.isFinite(oursRatio.value);
    // the 2022 evaluation shows some faults in several figures, so duplicates are dropped
    const rowsByFault = groupBy(all.filter(isDrawable), (row) => `${labelOf(row)}\n${row.measure}`);
    const means = await performanceMeans(data);
    const rows = [...rowsByFault.values()].flatMap(([row]): Row | [] => {
      const mean = row && means.find((one) => one.means[STATISTIC_NAMES[row.measure]] === row.ours);
      return mean ? { ...row, system: systemTitles([mean], true)(mean), notes: mean.notes } : [];
    });
    if (rows.length === 0)
      throw new MissingData('no fault of 2022 that can be compared with a run without a fault');
    const measured = means.filter((one) => one.baseline && repeats2022(one));
    const atOtherSeverity = all.filter(
      (one) =>
        one.fault !== 'none' &&
        measured.some((other) => matchesFaultAndRole(other, one)) &&
        !rows.some(({ fault, target_role }) => fault === one.fault && target_role === one.target_role),
    );
    const notCompared = atOtherSeverity.map(
      (one) => `${uncapitalize(faultWords(one.fault))} ${onRole(one.target_role)}`,
    );
    return { all, rows, notCompared: [...new Set(notCompared)] };
  },
  spec: ({ rows, notCompared }, widthPx = COLUMN_PX) => spec(rows, notCompared, widthPx),
  tables: ({ all }) => {
    const rows = publishedRows(all);
    return { csv: spreadsheetCsv(Object.keys(rows[0]!), rows), tex: publishedTex(all) };
  },
  short: ({ rows }) => finding(rows),
  caption: ({ rows }) =>
    sentences(finding(rows), ...noteSentences(rows.map((row) => ({ ...row, label: labelOf(row) })))),
});

function finding(rows: readonly Row[]): string {
  const agreements = rows.flatMap(({ ratio, oursRatio: ours }) =>
    ours?.low == null ? [] : ours.low <= ratio && ratio <= ours.high!,
  );
  const count = ` Our 95 % interval contains the value from 2022 in ${agreements.filter(Boolean).length} of ${agreements.length} cases.`;
  return `The effects of faults, in 2022 and here, are relative to runs without a fault.${agreements.length > 0 ? count : ''}`;
}

function spec(rows: readonly Row[], notCompared: readonly string[], widthPx: number): Spec {
  const dotsOf = (row: Row) => {
    const label = labelOf(row) + signsOf([row]);
    return [
      { label, mark: row.system, ...scaleEstimate(row.oursRatio!) },
      { label, mark: SYMBOL_2022.name, value: round(row.ratio), low: null, high: null },
    ];
  };
  const systems = [...new Set(rows.map(({ system }) => system))];
  const marks = [...systems.map((name) => ({ name, ...OUR_SYMBOL })), SYMBOL_2022];
  const plot = (measure: Comparison['measure'], title: string): Plot | [] => {
    const sign = measure === 'reads_per_s' ? 1 : -1;
    const ofMeasure = rows
      .filter((row) => row.measure === measure)
      .sort((a, b) => sign * (a.oursRatio!.value - b.oursRatio!.value));
    if (ofMeasure.length === 0) return [];
    const extremes = ofMeasure
      .flatMap(dotsOf)
      .flatMap(({ value, low, high }) => [1, value, low || value, high ?? value]);
    const domain = [round(Math.min(...extremes) / 1.15), round(Math.max(...extremes) * 1.15)] as const;
    const x = {
      type: 'quantitative',
      title: null,
      scale: { type: 'log', domainMin: domain[0], domainMax: domain[1], nice: false },
      axis: { values: logTicks(domain), labelExpr: "'× ' + format(datum.value, '~g')" },
    } as const;
    const y = {
      field: 'label',
      type: 'nominal',
      sort: null,
      title: null,
      axis: { ticks: false, domain: false, grid: true, gridDash: [1, 2] as number[] },
    } as const;
    return {
      height: { step: 14 },
      title: plotHeading(`${title}, relative to no fault`),
      layer: layersWithRows([
        {
          data: { values: [{ one: 1 }] },
          mark: { type: 'rule', color: '$muted', strokeWidth: 1 },
          encoding: { x: { ...x, field: 'one' } },
        },
        ...dumbbells(ofMeasure.flatMap(dotsOf), marks, x, y),
      ]),
    };
  };
  const notes = notCompared.map((fault) => `Not measured at 2022’s severity: ${fault}`);
  notes.push(...wrapPx(signsNote(rows), 8, widthPx - PADDING_PX).filter(Boolean));
  return {
    ...(notes.length > 0 && { title: noteBelow(notes) }),
    spacing: 12,
    vconcat: [plot('reads_per_s', 'Read throughput'), plot('read_mean_ms', 'Mean read latency')].flat(),
    resolve: { scale: { y: 'independent' }, legend: { shape: 'shared', fill: 'shared' } },
  } as Spec;
}

function labelOf(row: Comparison): string {
  const label = roleAndFaultWords({ ...row, severity_unit: faultDescription(row.fault)?.unit ?? null });
  // “3 CPU hogs” says it all, and leaves more room for the marks
  return label.replace('CPU contention, ', '');
}

/** Returns CSV rows with the published and the measured values, rounded to six significant digits. Missing values are null. */
export function publishedRows(all: readonly Comparison[]) {
  const cell = (value: number | null | undefined) =>
    value === undefined || Number.isNaN(value) ? null : round(value);
  return all.map(({ figure, label, measure, unit, value, ratio, ours, oursRatio }) => ({
    figure,
    label,
    measure,
    unit,
    published: cell(value),
    published_ratio: cell(ratio),
    measured: cell(ours?.value),
    measured_low: cell(ours?.low),
    measured_high: cell(ours?.high),
    measured_ratio: cell(oursRatio?.value),
    measured_ratio_low: cell(oursRatio?.low),
    measured_ratio_high: cell(oursRatio?.high),
    measured_ratio_method: oursRatio?.method ?? null,
    trials: ours?.trials ?? null,
  }));
}

/** Returns the published and the measured values as a LaTeX table (booktabs) that fits on a page of an article. */
function publishedTex(rows: readonly Comparison[]): string {
  const lines = rows.map((row, i) => {
    const cells = [
      row.figure === rows[i - 1]?.figure ? '' : row.figure,
      row.label,
      row.unit,
      formatValue(row.value),
      row.ours ? formatValue(row.ours.value) : '–',
      row.ratio.toFixed(2),
      row.oursRatio ? ratioWords(row.oursRatio) : '–',
    ];
    const rule = i > 0 && cells[0] !== '' ? '\\midrule\n' : '';
    return `${rule}${cells.map(escapeLatex).join(' & ')} \\\\`;
  });
  return `% Needs booktabs. Ratios of 2022 are relative to the baseline of 2022, and ratios measured here to the baseline measured here. Brackets have 95 % intervals over trials.
{\\scriptsize\\setlength{\\tabcolsep}{4pt}%
\\begin{tabular}{lllrrrl}
\\toprule
 & & & \\multicolumn{2}{c}{Value} & \\multicolumn{2}{c}{Ratio} \\\\
\\cmidrule(lr){4-5}\\cmidrule(lr){6-7}
Figure & Configuration & Unit & 2022 & here & 2022 & here \\\\
\\midrule
${lines.join('\n')}
\\bottomrule
\\end{tabular}}
`;
}

function ratioWords({ value, low, high }: Ratio): string {
  const interval = low === null || high === null ? '' : ` [${low.toFixed(2)}, ${high.toFixed(2)}]`;
  return `${value.toFixed(2)}${interval}`;
}

function formatValue(value: number): string {
  return value >= 100 ? value.toFixed(0) : value.toPrecision(3);
}
