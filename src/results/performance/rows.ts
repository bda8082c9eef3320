// Computes the table `performance`: each run's measurements, with its configuration, baseline and notes.

import { NO_FAULT } from '../../vocabulary/faults.js';
import { NOTE_SEPARATOR, NOTES } from '../../vocabulary/notes.js';
import type { Queryable } from '../core/query.js';
import { baselineOf } from '../derived/baseline.js';
import type { MeasuredConfiguration } from '../derived/counted-runs.js';
import { KINDS } from '../derived/find-service-levels.js';
import { SEVERAL_MACHINES } from '../derived/machines.js';
import type { Trial } from '../derived/trials.js';
import { type SeriesSummary, seriesByRun } from '../runs/series-summary.js';
import {
  configurationsWithRows,
  type MatchedBaseline,
  matchedBaselines,
  rowMeasurements,
  windowKey,
} from './baseline-windows.js';
import { blockIdsOf } from './block-ids.js';
import type { Measured } from './measured.js';
import { configurationNames, type PlaceNames, placeNames, sourceNames } from './names.js';
import { hasOutage, noteAppliesTo, notesOfRun, trendNote } from './notes.js';
import type { PerformanceRow } from './table.js';
import { type TrendFinder, trendFinder } from './trend.js';

/** What is looked up once for the whole table. */
interface TableInputs {
  configurations: readonly MeasuredConfiguration[];
  /** By run ID. A run has one measurement for each operation type. */
  measurements: ReadonlyMap<string, Measured[]>;
  matches: readonly MatchedBaseline[];
  /** By run ID, for runs that were imported as a time series. */
  series: ReadonlyMap<string, SeriesSummary>;
  blockIds: ReadonlyMap<string, number>;
  namesOf: ReturnType<typeof configurationNames>;
  trendOf: TrendFinder;
}

export interface ConfigurationRows extends MeasuredConfiguration {
  setting: string;
  origin: string | null;
  places?: PlaceNames;
  baseline: ConfigurationRows | null;
  rows: UnlabelledRow[];
}

type UnlabelledRow = Omit<PerformanceRow, 'label'>;

/** `inFigureOrder` makes the table from these. */
export async function makePerformance(data: Queryable): Promise<ConfigurationRows[]> {
  const inputs = await readInputs(data);
  const originOf = sourceNames(inputs.configurations);
  const placesOf = placeNames(inputs.configurations);
  const withRows = new Map<MeasuredConfiguration, ConfigurationRows>();
  for (const configuration of inputs.configurations) {
    const { setting } = inputs.namesOf(configuration);
    const rows = configurationRows(configuration, inputs);
    withRows.set(configuration, {
      ...configuration,
      setting,
      origin: originOf(configuration).keyOrigin,
      places: placesOf(configuration),
      baseline: null,
      rows,
    });
  }
  for (const { fault, baseline } of inputs.matches) {
    const faulty = withRows.get(fault);
    if (faulty) faulty.baseline = withRows.get(baseline) ?? null;
  }
  return [...withRows.values()];
}

async function readInputs(data: Queryable): Promise<TableInputs> {
  const measurements = await rowMeasurements(data);
  const matches = await matchedBaselines(data);
  const trendOf = await trendFinder(data);
  const series = await seriesByRun(data);
  const configurations = await configurationsWithRows(data);
  const namesOf = configurationNames(configurations);
  const runs = configurations.flatMap(({ trials }) => trials);
  const blockIds = await blockIdsOf(data, runs);
  return { configurations, measurements, matches, series, blockIds, namesOf, trendOf };
}

function configurationRows(configuration: MeasuredConfiguration, inputs: TableInputs): UnlabelledRow[] {
  const match = inputs.matches.find(({ fault }) => fault === configuration);
  const baseline = match?.baseline;
  const names = inputs.namesOf(configuration);
  const baselineName = baseline ? inputs.namesOf(baseline).setting : null;
  const sharedNotes = comparabilityNotes(configuration, baseline, inputs.configurations);
  if (match) sharedNotes.push(...windowNotes(match, inputs));

  const trends = new Map(KINDS.map((kind) => [kind, inputs.trendOf(configuration.trials, kind)]));
  const rows: UnlabelledRow[] = [];
  for (const run of configuration.trials) {
    const { trial, block, workload, workers, fault, target_role, severity, severity_unit } = run;
    for (const measurement of inputs.measurements.get(run.run_id) ?? []) {
      const ownNotes = measurementNotes(measurement, run, trends.get(measurement.kind), inputs);
      rows.push({
        trial,
        block,
        workload,
        workers,
        fault,
        target_role,
        severity,
        severity_unit,
        ...measurement,
        ...names,
        source: run.campaign,
        baseline: baselineName,
        block_id: inputs.blockIds.get(run.in_block) ?? null,
        note: joinNotes(run, ownNotes.concat(sharedNotes)),
      });
    }
  }
  return rows;
}

/** Warns if a configuration and its baseline were not measured in one session, on one machine. */
function comparabilityNotes(
  configuration: MeasuredConfiguration,
  baseline: MeasuredConfiguration | undefined,
  configurations: readonly MeasuredConfiguration[],
): string[] {
  const notes: string[] = [];
  if (baseline && baseline.session !== configuration.session) notes.push(NOTES.otherSession);
  const lacksBaseline = !baseline && configuration.fault !== NO_FAULT;
  // Unlike `baselineOnSameMachine`, `baselineOf` also searches other machines.
  if (lacksBaseline && baselineOf(configuration, configurations)) notes.push(NOTES.otherMachine);
  if (configuration.machine === SEVERAL_MACHINES) notes.push(NOTES.severalMachines);
  return notes;
}

/** Warns if the baseline's rows in this table cover other seconds than the fault's. */
function windowNotes(match: MatchedBaseline, { measurements }: TableInputs): string[] {
  if (match.lacksWindow) return [NOTES.noWindow];
  const inTable = match.baseline.trials.flatMap(({ run_id }) => measurements.get(run_id) ?? []);
  return windowKey(inTable) === windowKey(match.measurements) ? [] : [NOTES.otherWindow];
}

function measurementNotes(
  measurement: Measured,
  run: Trial,
  trend: number | undefined,
  { series }: TableInputs,
): string[] {
  const storedNotes = measurement.note?.split(NOTE_SEPARATOR) ?? [];
  const notes = storedNotes.concat(notesOfRun(run, measurement, series.get(run.run_id)));
  if (trend !== undefined && !hasOutage(run)) notes.push(trendNote(trend));
  return notes;
}

/** Drops duplicates, and notes that do not apply to the run's system. Null if no note is left. */
function joinNotes(run: Trial, notes: readonly string[]): string | null {
  const applicable = [...new Set(notes)].filter((note) => noteAppliesTo(run, note));
  return applicable.join(NOTE_SEPARATOR) || null;
}
