import { adaptCommands } from '../../common/adapt-commands.js';
import { groupBy } from '../../common/group.js';
import { naturalOrder } from '../../common/natural-order.js';
import { say } from '../../common/say.js';
import type { Dataset } from '../../dataset/open.js';
import { FIVE_PLOTS, figuresOf } from '../../figures/index.js';
import type { Figure } from '../../figures/parts/figure.js';
import { unreadableText } from '../../format/impact.js';
import {
  COUNTS,
  headingWithUnit,
  type MeasureName,
  missingCell,
  NOT_MEASURED,
  TIMES,
} from '../../format/measures.js';
import { formatOutageOrGap, formatStatedOutage } from '../../format/outage.js';
import { faultLabel, formatEvidence, joinWithCommas, LATENCY_LABELS } from '../../format/phrases.js';
import { bareText, costReading } from '../../format/readings.js';
import { FINDINGS_TABLES } from '../../format/tables/index.js';
import { formatFailed } from '../../format/tables/performance.js';
import type { FindingsRow } from '../../format/tables/table.js';
import { aboutTable } from '../../format/tables/table.js';
import { orEmpty } from '../../results/core/query.js';
import { hasImportedRuns, isOwnLoad, isStated, repeats2022 } from '../../results/core/run-filters.js';
import { evidenceByRun } from '../../results/derived/evidence.js';
import { KINDS } from '../../results/derived/find-service-levels.js';
import { impactByRun, statedOutageByRun } from '../../results/derived/impacts.js';
import { queryTrials } from '../../results/derived/trials.js';
import { hasRatios } from '../../results/performance/harm.js';
import { hasOnlyTotals } from '../../results/performance/only-totals.js';
import { runIdsOf, statedOutages } from '../../results/performance/stated-outages.js';
import { configurationSummaries, measuredSummaries } from '../../results/performance/summaries.js';
import type { PerformanceRow } from '../../results/performance/table.js';
import { allRuns, leaderlessRuns } from '../../results/runs/run.js';
import { seriesByRun } from '../../results/runs/series-summary.js';
import { releaseLabels } from '../../vocabulary/databases.js';
import { captionWithMarks, footnoteLines, footnotesOf, tableWithMarks } from './footnotes.js';
import { type PageFigure, prepareFigure } from './page-figure.js';
import { shownNumber } from './run-totals.js';
import { ShownNumber, type Tabular, toTabular } from './tabular.js';
import { topFigure } from './top-figure.js';

/** A section of the page below its answer. It has figures or a table. */
export interface Section {
  readonly id: string;
  readonly title: string;
  readonly about?: string;
  readonly figures?: readonly PageFigure[];
  readonly table?: Tabular;
  /** The numbered notes of the whole page. Only the main table has them. */
  readonly footnotes?: readonly string[];
}

const DETAIL_TABLES = ['performance', 'severities', 'writes'] as const;

/** Returns the sections of a report, without those for which the dataset has no data. Calls `onBroken` if a figure throws. */
export async function reportSections(data: Dataset, onBroken?: () => void): Promise<Section[]> {
  const figures = await pageFigures(data, onBroken);
  const hasSeries = (await seriesByRun(data)).size > 0;
  const mainNames = ['stated-outages', ...FIVE_PLOTS, ...(hasSeries ? ['timeline'] : [])];
  const main = figures.filter(({ name }) => mainNames.includes(name));
  const mainTitle = main.some(({ name }) => name === 'stated-outages') ? 'Results' : 'Throughput and latency';
  const beside2022 = figures.filter(({ name }) => name === 'published');
  const others = figures.filter((figure) => !main.includes(figure) && !beside2022.includes(figure));
  const runs = tableWithMarks(await runTable(data), await footnotesOf(data));
  const sections: Section[] = [
    await tableSection(data, 'recovery'),
    await tableSection(data, 'series'),
    await tableSection(data, 'stated-outages'),
    { id: 'figures', title: mainTitle, figures: main },
    await tableSection(data, 'faults'),
    await tableSection(data, 'consistency'),
    { id: 'more', title: main.length > 0 ? 'More figures' : 'Figures', figures: others },
    ...(await Promise.all(DETAIL_TABLES.map((id) => tableSection(data, id)))),
    { id: 'runs', title: 'Every run', about: runsNote(await hasImportedRuns(data)), table: runs },
    await tableSection(data, 'setting'),
    { id: 'published', title: 'Comparison with 2022', figures: beside2022 },
    await tableSection(data, 'claims'),
  ];
  return sections.filter((section) => (section.figures ?? section.table?.rows)?.length);
}

async function pageFigures(data: Dataset, onBroken?: () => void): Promise<PageFigure[]> {
  const prepareOrLeaveOut = (figure: Figure) =>
    prepareFigure(data, figure).catch((error: Error) => {
      say(`error: ${figure.name} could not be drawn: ${error.message}`);
      onBroken?.();
      return [];
    });
  const isRepetition = (await measuredSummaries(data)).some(repeats2022);
  const skipped = isRepetition ? [] : ['published'];
  const prepared: PageFigure[] = [];
  for (const figure of await figuresOf(data))
    if (!figure.sameAs && !skipped.includes(figure.name)) prepared.push(...(await prepareOrLeaveOut(figure)));
  const footnotes = await footnotesOf(data);
  const top = await topFigure(data);
  return withoutRepeatedPictures(prepared).map((figure) => ({
    ...figure,
    short: captionWithMarks(figure.short, footnotes),
    caption: captionWithMarks(figure.caption, footnotes),
    isOnTop: figure.name === top?.name,
  }));
}

/** The levels of a fault on the leader and on a follower may be the same curves. */
function withoutRepeatedPictures(figures: readonly PageFigure[]): PageFigure[] {
  const byPicture = groupBy(figures, ({ spec }) => JSON.stringify(spec));
  return [...byPicture.values()].map((same) => ({
    ...same[0]!,
    title: [...new Set(same.map(({ title }) => title))].join(' · '),
  }));
}

export async function tableSection(data: Dataset, id: keyof typeof FINDINGS_TABLES): Promise<Section> {
  const { title, rows } = FINDINGS_TABLES[id];
  const footnotes = await footnotesOf(data);
  return {
    id,
    title,
    about: adaptCommands(await aboutTable(FINDINGS_TABLES[id], data)),
    table: tableWithMarks(toTabular(await orEmpty<FindingsRow>(rows(data))), footnotes),
    footnotes: id === (await mainTableId(data)) ? footnoteLines(footnotes) : [],
  };
}

/** The table of ratios, or that of absolute values if there are none. */
export async function mainTableId(data: Dataset): Promise<'faults' | 'performance'> {
  return (await configurationSummaries(data)).some(hasRatios) ? 'faults' : 'performance';
}

function runsNote(hasImports: boolean): string {
  const method = hasImports ? '' : ': while the fault lasted, and without the phase that fills the store';
  return `All runs of the dataset. Rates and latencies are those of the table \`performance\`${method}. They are empty for runs that the means exclude, such as incomplete ones. The fault of an imported run is taken as stated.`;
}

/** Returns the table “Every run”. */
export async function runTable(data: Dataset): Promise<Tabular> {
  return toTabular(await runTableRows(data));
}

async function runTableRows(data: Dataset): Promise<object[]> {
  const evidence = await evidenceByRun(data);
  const impacts = await impactByRun(data);
  const performance = groupBy(
    (await measuredSummaries(data)).flatMap(({ rows }) => rows),
    ({ run_id }) => run_id,
  );
  const trials = new Map((await queryTrials(data, 'true')).map((trial) => [trial.run_id, trial]));
  const joinOrNull = (...parts: Parameters<typeof joinWithCommas>) => joinWithCommas(...parts) || null;
  const runs = await allRuns(data);
  const releaseOf = releaseLabels(runs);
  const stated = await statedOutageByRun(data);
  const statedIn = new Map(
    (await statedOutages(data)).flatMap((configuration) =>
      runIdsOf(configuration).map((id) => [id, configuration]),
    ),
  );
  const hasMeasures = !(await hasOnlyTotals(data));
  const leaderless = await leaderlessRuns(data);
  return runs
    .toSorted((a, b) => naturalOrder(a.run_id, b.run_id))
    .map((run) => {
      const impact = impacts.get(run.run_id);
      const statedImpact = stated.get(run.run_id);
      const circumstances = { ...run, leaderless: leaderless.has(run.run_id) };
      const cellOf = (name: MeasureName) => {
        if (name === 'lost_writes' && impact?.lost_writes === 0 && impact.unreadable_writes)
          return unreadableText([impact]);
        const reading = costReading(impact ?? statedImpact, name);
        return reading ? new ShownNumber(reading.value, bareText(reading)) : missingCell(name, circumstances);
      };
      const cells = (names: readonly MeasureName[]) =>
        hasMeasures && Object.fromEntries(names.map((name) => [headingWithUnit(name), cellOf(name)]));
      return {
        run: run.run_id,
        scenario: run.scenario,
        fault: faultLabel(statedIn.get(run.run_id) ?? trials.get(run.run_id) ?? run),
        target: run.target_role === 'none' ? null : run.target_role,
        workers: run.workers,
        workload: run.workload,
        release: releaseOf(run),
        'what clients saw': statedImpact
          ? formatStatedOutage(statedImpact)
          : impact && formatOutageOrGap(impact),
        ...cells(TIMES),
        recovered: impact?.recovered == null ? null : impact.recovered ? 'yes' : 'no',
        ...cells(COUNTS),
        ...performanceCells(performance.get(run.run_id) ?? []),
        status: joinOrNull(run.status, run.status_reason, run.repeated && 'repeated'),
        'fault took effect':
          run.fault_confirmed === null
            ? isStated(run)
              ? 'as stated'
              : null
            : run.fault_confirmed
              ? 'yes'
              : 'not confirmed',
        evidence: joinOrNull(...(evidence.get(run.run_id) ?? []).map(formatEvidence)),
        'lag of the load, ms': run.load_lag_ms,
        flags: run.run_flags?.replaceAll(';', ', '),
        'acknowledged writes': run.acknowledged_writes,
        'rows found': run.rows_found,
        consistency:
          joinOrNull(run.consistency, run.consistency_model, run.consistency_reason) ??
          (isOwnLoad(run) ? NOT_MEASURED : null),
        'expected consistency': run.consistency_expected,
      };
    });
}

function performanceCells(rows: readonly PerformanceRow[]): object {
  const cells = KINDS.flatMap((kind) => {
    const row = rows.find((one) => one.kind === kind);
    return [
      [`${kind}s/s`, shownNumber(row?.throughput_per_s)],
      [`${kind}s: ${LATENCY_LABELS.mean_ms}, ms`, shownNumber(row?.mean_ms)],
      [
        `${kind}s: ${LATENCY_LABELS.p99_ms}, ms`,
        row && (formatFailed({ rows: [row] }, 'p99_ms') ?? shownNumber(row.p99_ms)),
      ],
      [`${kind}s: note`, row?.note],
    ];
  });
  return Object.fromEntries(cells);
}
