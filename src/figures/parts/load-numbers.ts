import { configurationLabel } from '../../answers/labels.js';
import { commaList } from '../../answers/words.js';
import { capitalize } from '../../common/capitalize.js';
import { loadOf } from '../../results/performance/load-curve.js';
import type { Mean } from '../../results/performance/means.js';
import { relabel } from './choices.js';
import { kindsIn } from './kinds.js';
import { loadText } from './load-panels.js';
import { type LoadPlot, loadNotes, seriesOf, statisticsOf } from './load-plot.js';
import { absoluteCell, meanRow, methodNote, runIdsOf, usualTrialCount } from './mean-table.js';
import type { FigureNumbers, TableSection } from './numbers.js';
import { valuesOf } from './quoted-values.js';
import { axisNames } from './statistic.js';
import { configurationKeys } from './value-keys.js';

export function loadNumbers(plot: LoadPlot): FigureNumbers {
  const means = [...plot.curves.flat(), ...(plot.failed ?? [])];
  // failed configurations have rows, and need no note
  const caveats = plot.choices.withoutNotes ? [] : loadNotes({ ...plot, failed: [] });
  return {
    table: { sections: sectionsOf(plot, usualTrialCount(means)), notes: [methodNote(means), ...caveats] },
    values: valuesOf(configurationKeys(means, true), statisticsOf(plot)),
    runIds: runIdsOf(means),
  };
}

function sectionsOf(plot: LoadPlot, usualTrials: number): TableSection[] {
  const statistics = statisticsOf(plot);
  const labels = new Map<Mean, string>();
  for (const { label, points } of seriesOf(plot))
    for (const mean of points) labels.set(mean, commaList(label, loadOf(mean) > 0 && loadText(mean)));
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
