import { runOutageWords } from '../../answers/disruption-words.js';
import { unreadableText } from '../../answers/impact-words.js';
import {
  COUNTS,
  headingWithUnit,
  type MeasureName,
  missingCell,
  NOT_MEASURED,
  TIMES,
} from '../../answers/measures.js';
import { bareText, costReading } from '../../answers/readings.js';
import { FINDINGS_TABLES } from '../../answers/tables/index.js';
import { failedWords } from '../../answers/tables/performance.js';
import type { FindingsRow } from '../../answers/tables/table.js';
import { commaList, evidenceWords, faultLabel, LATENCY_LABELS, number } from '../../answers/words.js';
import { adaptCommands } from '../../common/adapt-commands.js';
import { groupBy } from '../../common/group.js';
import { naturalOrder } from '../../common/natural-order.js';
import { say } from '../../common/say.js';
import type { Dataset } from '../../dataset/open.js';
import { FIVE_PLOTS, figuresOf } from '../../figures/index.js';
import type { Figure } from '../../figures/parts/figure.js';
import { orEmpty } from '../../results/core/query.js';
import { isOwnLoad, isStated } from '../../results/core/setting.js';
import { evidenceByRun } from '../../results/derived/evidence.js';
import { KINDS } from '../../results/derived/find-service-levels.js';
import { impactByRun } from '../../results/derived/impacts.js';
import { queryTrials } from '../../results/derived/trials.js';
import { performanceMeans } from '../../results/performance/means.js';
import { hasOnlyTotals } from '../../results/performance/only-totals.js';
import type { PerformanceRow } from '../../results/performance/table.js';
import { allRuns, leaderlessRuns } from '../../results/runs/run.js';
import { releaseLabels } from '../../vocabulary/databases.js';
import { type PageFigure, prepareFigure } from './page-figure.js';
import { ShownNumber, type Tabular, toTabular } from './tabular.js';

/** A section of the page below its answer. It has figures or a table. */
export interface Section {
  readonly id: string;
  readonly title: string;
  readonly about?: string;
  readonly figures?: readonly PageFigure[];
  readonly table?: Tabular;
}

const DETAIL_TABLES = ['performance', 'severities', 'writes', 'claims'] as const;

/** Returns the sections of a report, without those for which the dataset has no data. Calls `onBroken` if a figure throws. */
export async function reportSections(data: Dataset, onBroken?: () => void): Promise<Section[]> {
  const prepareOrLeaveOut = (figure: Figure) =>
    prepareFigure(data, figure).catch((error: Error) => {
      say(`error: ${figure.name} could not be drawn: ${error.message}`);
      onBroken?.();
      return [];
    });
  const pageFigures: PageFigure[] = [];
  for (const figure of (await figuresOf(data)).filter(({ drawnAs, name }) => !drawnAs && name !== 'overview'))
    pageFigures.push(...(await prepareOrLeaveOut(figure)));
  const isMain = ({ name }: PageFigure) => FIVE_PLOTS.includes(name);
  const tableSection = async (id: keyof typeof FINDINGS_TABLES): Promise<Section> => {
    const { title, about, rows } = FINDINGS_TABLES[id];
    return {
      id,
      title,
      about: adaptCommands(about),
      table: toTabular(await orEmpty<FindingsRow>(rows(data))),
    };
  };
  const sections: Section[] = [
    await tableSection('recovery'),
    { id: 'figures', title: 'Throughput and latency', figures: pageFigures.filter(isMain) },
    await tableSection('faults'),
    await tableSection('consistency'),
    {
      id: 'more',
      title: pageFigures.some(isMain) ? 'More figures' : 'Figures',
      figures: pageFigures.filter((one) => !isMain(one)),
    },
    ...(await Promise.all(DETAIL_TABLES.map(tableSection))),
    { id: 'runs', title: 'Every run', about: RUNS_NOTE, table: await runTable(data) },
    await tableSection('setting'),
  ];
  return sections.filter((one) => (one.figures ?? one.table!.rows).length > 0);
}

const RUNS_NOTE =
  'All runs of the dataset. Rates and latencies are those of the table `performance`: while the fault lasted, and without the phase that fills the store. A run that is in no mean has none, such as an incomplete one. The fault of an imported run is taken as stated.';

/** Returns the table “Every run”. */
export async function runTable(data: Dataset): Promise<Tabular> {
  return toTabular(await runTableRows(data));
}

async function runTableRows(data: Dataset): Promise<object[]> {
  const evidence = await evidenceByRun(data);
  const impacts = await impactByRun(data);
  const performance = groupBy(
    (await performanceMeans(data)).flatMap(({ rows }) => rows),
    ({ run_id }) => run_id,
  );
  const trials = new Map((await queryTrials(data, 'true')).map((trial) => [trial.run_id, trial]));
  const joinOrNull = (...parts: Parameters<typeof commaList>) => commaList(...parts) || null;
  const runs = await allRuns(data);
  const releaseOf = releaseLabels(runs);
  const hasMeasures = !(await hasOnlyTotals(data));
  const leaderless = await leaderlessRuns(data);
  return runs
    .toSorted((a, b) => naturalOrder(a.run_id, b.run_id))
    .map((run) => {
      const impact = impacts.get(run.run_id);
      const circumstances = { ...run, leaderless: leaderless.has(run.run_id) };
      const cellOf = (name: MeasureName) => {
        if (name === 'lost_writes' && impact?.lost_writes === 0 && impact.unreadable_writes)
          return unreadableText([impact]);
        const reading = costReading(impact, name);
        return reading ? new ShownNumber(reading.value, bareText(reading)) : missingCell(name, circumstances);
      };
      const cells = (names: readonly MeasureName[]) =>
        hasMeasures && Object.fromEntries(names.map((name) => [headingWithUnit(name), cellOf(name)]));
      return {
        run: run.run_id,
        scenario: run.scenario,
        fault: faultLabel(trials.get(run.run_id) ?? run),
        'on the': run.target_role === 'none' ? null : run.target_role,
        workers: run.workers,
        workload: run.workload,
        release: releaseOf(run),
        'what clients saw': impact && runOutageWords(impact),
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
        evidence: joinOrNull(...(evidence.get(run.run_id) ?? []).map(evidenceWords)),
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
  const shown = (value?: number | null) => (value == null ? null : new ShownNumber(value, number(value)));
  const cells = KINDS.flatMap((kind) => {
    const row = rows.find((one) => one.kind === kind);
    return [
      [`${kind}s/s`, shown(row?.throughput_per_s)],
      [`${kind}s: ${LATENCY_LABELS.mean_ms}, ms`, shown(row?.mean_ms)],
      [
        `${kind}s: ${LATENCY_LABELS.p99_ms}, ms`,
        row && (failedWords({ rows: [row] }, 'p99_ms') ?? shown(row.p99_ms)),
      ],
      [`${kind}s: note`, row?.note],
    ];
  });
  return Object.fromEntries(cells);
}
