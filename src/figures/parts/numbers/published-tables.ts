import { escapeLatex } from '../../../common/latex.js';
import { round } from '../../../format/phrases.js';
import { formatRatio, ratioUnitOf } from '../../../format/ratio.js';
import { type Comparison, STATISTIC_NAMES } from '../../../results/performance/beside-2022.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { rowContext } from './row-context.js';

/** Returns CSV rows with the published and the measured values, rounded to six significant digits. Missing values are null. */
export function publishedRows(all: readonly Comparison[], measured: readonly ConfigurationSummary[]) {
  const cell = (value: number | null | undefined) =>
    value === undefined || Number.isNaN(value) ? null : round(value);
  const contextOf = ({ ours, measure }: Pick<Comparison, 'ours' | 'measure'>) => {
    const summary = measured.find(({ means }) => ours && means[STATISTIC_NAMES[measure]] === ours);
    return rowContext(summary?.trials ?? [], summary?.rows ?? []);
  };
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
    ...contextOf({ ours, measure }),
  }));
}

/** Returns the published and the measured values as a LaTeX table (booktabs) that fits on a page of an article. */
export function publishedTex(rows: readonly Comparison[]): string {
  const lines = rows.map((row, i) => {
    const cells = [
      row.figure === rows[i - 1]?.figure ? '' : row.figure,
      row.label,
      row.unit,
      formatValue(row.value),
      row.ours ? formatValue(row.ours.value) : '–',
      formatRatio({ value: row.ratio }, ratioUnitOf(row.measure)),
      row.oursRatio ? formatRatio(row.oursRatio, ratioUnitOf(row.measure)) : '–',
    ];
    const rule = i > 0 && cells[0] !== '' ? '\\midrule\n' : '';
    return `${rule}${cells.map(escapeLatex).join(' & ')} \\\\`;
  });
  return `% Needs booktabs. Ratios of 2022 are relative to the baseline of 2022, and ratios measured here to the baseline measured here. Brackets have 95% confidence intervals over trials.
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

function formatValue(value: number): string {
  return value >= 100 ? value.toFixed(0) : value.toPrecision(3);
}
