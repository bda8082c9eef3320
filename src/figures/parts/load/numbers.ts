import { capitalize } from '../../../common/capitalize.js';
import { configurationLabel } from '../../../format/labels.js';
import { joinWithCommas } from '../../../format/phrases.js';
import { loadOf } from '../../../results/performance/load-curve.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { relabel } from '../choices.js';
import { absoluteCell, commonestTrialCount, meanRow, methodNote, runIdsOf } from '../numbers/mean-table.js';
import type { FigureNumbers, TableSection } from '../numbers/numbers.js';
import { valuesOf } from '../numbers/quoted-values.js';
import { configurationKeys } from '../numbers/value-keys.js';
import { axisNames } from '../statistic.js';
import { kindsIn } from '../text/operation-types.js';
import { loadText } from './panels.js';
import { type LoadPlot, loadNotes, seriesOf, statisticsOf } from './plot.js';

export function loadNumbers(plot: LoadPlot): FigureNumbers {
  const means = [...plot.curves.flat(), ...(plot.failed ?? [])];
  // failed configurations have rows, and need no note
  const caveats = plot.choices.withoutNotes ? [] : loadNotes({ ...plot, failed: [] });
  return {
    table: { sections: sectionsOf(plot, commonestTrialCount(means)), notes: [methodNote(means), ...caveats] },
    values: valuesOf(configurationKeys(means, true), statisticsOf(plot)),
    runIds: runIdsOf(means),
  };
}

function sectionsOf(plot: LoadPlot, usualTrials: number): TableSection[] {
  const statistics = statisticsOf(plot);
  const labels = new Map<ConfigurationSummary, string>();
  for (const { label, points } of seriesOf(plot))
    for (const mean of points) labels.set(mean, joinWithCommas(label, loadOf(mean) > 0 && loadText(mean)));
  for (const mean of plot.failed ?? []) labels.set(mean, configurationLabel(mean));
  return kindsIn([...labels.keys()]).map((kind) => ({
    title: `${capitalize(kind)}s`,
    headings: statistics.map((statistic) => relabel(plot.choices, ...axisNames(statistic, kind))),
    rows: [...labels]
      .filter(([mean]) => mean.kind === kind)
      .map(([mean, label]) => {
        const cells = statistics.map((statistic) => absoluteCell(mean, statistic));
        return meanRow(mean, label, cells, usualTrials);
      }),
  }));
}
