// An entry of a paper's file with `sql` and `plot`, as a figure.

import { UserError } from '../../common/errors.js';
import { barColour } from '../../figures/parts/faults/grouped.js';
import type { Figure } from '../../figures/parts/figure.js';
import { MAX_CURVES, seriesStyle } from '../../figures/parts/styles.js';
import { rememberDatabases } from '../../figures/parts/text/database-name.js';
import type { DataRow } from '../../notebook/data/rows.js';
import { checkOptions } from '../../notebook/plot/checks.js';
import { plotCsv } from '../../notebook/plot/csv.js';
import { outOf } from '../../notebook/plot/notes.js';
import { AXES, type Channel, channelOptions, type PlotOptions } from '../../notebook/plot/options.js';
import { buildPlot, specWithNotes } from '../../notebook/plot/plot.js';
import { configurationSummaries } from '../../results/performance/summaries.js';
import { allRuns } from '../../results/runs/run.js';
import { databaseLabel } from '../../vocabulary/databases.js';
import type { OwnRows } from './paper-data.js';
import type { PaperOptions } from './paper-file.js';

type Options = PlotOptions<DataRow>;

export async function ownPlot(
  name: string,
  plot: Options,
  own: OwnRows,
  { caption = plot.title ?? '', theme, database }: PaperOptions,
): Promise<Figure> {
  checkOptions(plot);
  const built = await buildPlot(own.rows, await withSystemColours(withNewNames(plot, own), own, database));
  if ('missing' in built) throw new UserError(`sql gives ${built.missing}`);
  const notes = [...built.source.notes, ...(plot.withoutNotes ? [] : await failureNotes(own))];
  const spec = specWithNotes({ ...built.source, notes }, theme);
  // the option `labels` looks up the systems of a figure by its result
  const result = {};
  await rememberDatabases(result, own.dataset);
  return {
    name,
    order: 0,
    title: own.relabel(plot.title || name),
    question: '',
    showsTitle: Boolean(plot.title),
    hasFinalCaptions: true,
    query: async () => result,
    spec: () => spec,
    caption: () => own.relabel(caption.trim()),
    tables: () => ({ csv: plotCsv(built.rows) }),
  };
}

/** A failed run has no row in `performance`, so nothing else would show it. */
async function failureNotes({ dataset }: OwnRows): Promise<string[]> {
  const runs = await allRuns(dataset);
  const failed = runs.filter(({ status }) => status === 'failed').length;
  return failed > 0 ? [`${outOf(failed, runs.length)} runs of the experiment failed.`] : [];
}

/** The rows have their labels already, so the options that name their values need them too. */
function withNewNames(plot: Options, { relabel }: OwnRows): Options {
  const withNewKeys = (byName: Readonly<Record<string, string>>) =>
    Object.fromEntries(Object.entries(byName).map(([name, value]) => [relabel(name), value]));
  const channelOf = (channel: Channel<DataRow>): Channel<DataRow> => {
    if (typeof channel === 'string') return channel;
    const { sort, rename } = channel;
    return {
      ...channel,
      sort: typeof sort === 'object' ? sort.map(relabel) : sort,
      rename: rename && withNewKeys(rename),
    };
  };
  const { x, y, color, baseline, palette } = plot;
  return {
    ...plot,
    x: channelOf(x),
    y: y && channelOf(y),
    color: color && channelOf(color),
    baseline: relabel(baseline),
    palette: !palette || Array.isArray(palette) ? palette : withNewKeys(Object(palette)),
  };
}

/** Gives each system the place and the colour that it has in the built-in figures, also if it only names a bar. */
async function withSystemColours(
  plot: Options,
  { dataset, rows, relabel }: OwnRows,
  chosen = '',
): Promise<Options> {
  const numbers = new Map<unknown, number>();
  for (const summary of await configurationSummaries(dataset))
    for (const name of [summary.database, databaseLabel(summary)])
      numbers.set(relabel(name), summary.systemNumber);
  const namesIn = (channel: Channel<DataRow> | undefined) => [
    ...new Set(rows.map((row) => row[channelOptions(channel).field ?? ''])),
  ];
  const hasSystems = (channel: Channel<DataRow> | undefined) =>
    namesIn(channel).every((name) => (numbers.get(name) ?? Infinity) < MAX_CURVES);
  // the names of systems need no title, and have the order of the option `database`
  const ofSystems = (channel: Channel<DataRow> | undefined) => {
    const sort = chosen
      .split(',')
      .map((name) => relabel(name.trim()))
      .filter((name) => namesIn(channel).includes(name));
    const { sort: ownSort = sort.length > 0 ? sort : undefined, ...own } = channelOptions(channel);
    return { title: null, ...own, sort: ownSort };
  };
  const channels = ([...AXES, 'color'] as const).filter((name) => hasSystems(plot[name]));
  const ordered: Options = {
    ...plot,
    ...Object.fromEntries(channels.map((name) => [name, ofSystems(plot[name])])),
  };
  const axis = ['bar', 'boxplot'].includes(plot.mark)
    ? AXES.map((name) => plot[name]).find(hasSystems)
    : undefined;
  const color = ordered.color ?? channelOptions(axis).field;
  if (plot.palette || !hasSystems(color)) return ordered;
  const colourOf = (number = 0) => (plot.mark === 'bar' ? barColour(number) : seriesStyle(number).colour);
  const palette = Object.fromEntries(
    namesIn(color).map((name) => [String(name), colourOf(numbers.get(name))]),
  );
  return { ...ordered, color, palette, ...(!plot.color && { legend: 'none' }) };
}
