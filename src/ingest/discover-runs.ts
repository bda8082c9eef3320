// The first step of an ingest: finds the runs and describes them, without reading their requests.

import { resolve } from 'node:path';
import { UserError } from '../common/errors.js';
import { groupBy } from '../common/group.js';
import type { StudyFile } from '../dataset/files.js';
import { readCapture } from './capture.js';
import { requireNoCopies } from './copied-files.js';
import { type FoundRuns, filesOf, findRuns, mappingPathsOf, type RunLocation } from './find-runs.js';
import { findStudies } from './find-studies.js';
import { describeImportedRun } from './imported.js';
import { markIncomplete } from './incomplete-runs.js';
import { listedSystems } from './listed-systems.js';
import type { LogOptions } from './logs/index.js';
import { parseLogOptions } from './logs/options.js';
import { separateBaselines } from './mapped-parameters.js';
import { type Mapping, pathSuffixes, readMapping } from './mapping.js';
import { checkParts } from './parts.js';
import { findRunsOfQuery, hasQuery, type QueryOptions } from './query/find.js';
import type { RunToIngest } from './run.js';
import { type RunOptions, settingsOfOptions } from './stated-run.js';
import { describeTotals } from './totals/describe.js';
import { tellApart } from './totals/tell-apart.js';
import { requireFewConfigurations } from './trials.js';
import { rejectUnusedOptions } from './unused-options.js';

export interface DiscoveryOptions extends LogOptions, RunOptions, QueryOptions {
  /**
   * Folders with runs, request logs, tables with a row for each run, time series, summaries of load tools,
   * and Jepsen histories.
   */
  paths: readonly string[];
  /**
   * The path of a CSV file with the settings of runs that have no capture, such as their fault. It has a row
   * for each folder or file.
   */
  mapping?: string;
  /** Whether to accept incomplete runs, and mark them as partial. By default, such a run is an error. */
  partial?: boolean;
  /** Whether to read files that have the same content. By default, they are an error. */
  keepCopies?: boolean;
}

export interface IngestNote {
  /** A run, campaign, folder or file. */
  about: string;
  note: string;
}

export interface Discovery extends Pick<FoundRuns, 'columns' | 'query'> {
  /** Sorted by name. */
  runs: RunToIngest[];
  studyFiles: StudyFile[];
  systems: string[];
  /** The paths of all input files. */
  files: string[];
  /** Files that belong to no run. */
  ignored: string[];
  notes: IngestNote[];
}

/** The settings of imported runs that the user gave as options, such as --fault. */
type StatedSettings = ReturnType<typeof settingsOfOptions>;

/** @param scratch a folder for the result of a query */
export async function discoverRuns(options: DiscoveryOptions, scratch = ''): Promise<Discovery> {
  const found = hasQuery(options)
    ? await findRunsOfQuery(options, scratch)
    : await findRuns(options.paths, options);
  const { locations, ignored, notes, columns, query } = found;
  const stated = settingsOfOptions(options);
  const { mapping, notes: mappingNotes } = loadMapping(options.mapping, locations);
  rejectUnusedOptions(options, locations, mapping);

  const runsWithRequests = await describeRunsWithRequests(locations, mapping, stated);
  if (query) tellApart(runsWithRequests, []);
  const totals = describeRunsWithTotals(locations, mapping, stated, options);
  const runs = [...runsWithRequests, ...totals.runs];
  const inOrderOfFiles = [...runs];
  runs.sort((a, b) => (a.row.run_id < b.row.run_id ? -1 : 1));
  requireUniqueNames(runs);
  requireFewConfigurations(runs);
  markIncomplete(runs, options.partial);
  if (!options.keepCopies) await requireNoCopies(inOrderOfFiles, query?.files);

  notes.push(...mappingNotes, ...totals.notes, ...sharedFolderNotes(locations), ...checkParts(runs));
  for (const run of runs) notes.push(...notesAbout(run.row.run_id, run.notes));

  const studies = findStudies(runs);
  const runFiles = new Set(locations.flatMap(filesOf));
  const discovery: Discovery = {
    runs,
    studyFiles: [...studies.values()],
    systems: listedSystems(inOrderOfFiles, [...studies.values()], options.paths),
    files: [...runFiles, ...studies.keys(), ...(query?.files ?? [])],
    ignored: ignored.filter((path) => !studies.has(path)),
    notes,
    columns,
    query,
  };
  return options.mapping ? withMappingAsInput(discovery, resolve(options.mapping)) : discovery;
}

/** Reads the file of --mapping, if there is one. The notes include its rows that match no run. */
function loadMapping(
  file: string | undefined,
  locations: readonly RunLocation[],
): { mapping: Mapping; notes: IngestNote[] } {
  if (!file) return { mapping: new Map(), notes: [] };
  const { mapping, notes } = readMapping(file, new Set(locations.map(({ kind }) => kind)));
  const runPaths = new Set(locations.flatMap(mappingPathsOf).flatMap(pathSuffixes));
  for (const folder of mapping.keys()) {
    if (!runPaths.has(folder)) notes.push(`no folder matches the row for ${folder}`);
  }
  return { mapping, notes: notesAbout(file, notes) };
}

async function describeRunsWithRequests(
  locations: readonly RunLocation[],
  mapping: Mapping,
  stated: StatedSettings,
): Promise<RunToIngest[]> {
  const runs: RunToIngest[] = [];
  for (const location of locations) {
    if (location.kind === 'capture') runs.push(await readCapture(location.folder));
    else if (location.kind !== 'totals') runs.push(describeImportedRun(location, mapping, stated));
  }
  separateBaselines(
    runs.filter(({ log }) => log),
    mapping,
  );
  return runs;
}

function describeRunsWithTotals(
  locations: readonly RunLocation[],
  mapping: Mapping,
  stated: StatedSettings,
  options: LogOptions,
): Pick<Discovery, 'runs' | 'notes'> {
  const totalsLocations = locations.filter((location) => location.kind === 'totals');
  const { totalsColumns } = parseLogOptions(options);
  const ignoredColumns = totalsColumns?.['ignore']?.name.split('+') ?? [];
  const parameters = totalsColumns?.['parameters']?.name.split('+') ?? [];
  const { runs, notes } = describeTotals(totalsLocations, mapping, stated, ignoredColumns, parameters);
  const subject = runs.every(({ series }) => series) ? 'time series' : 'totals';
  return { runs, notes: notesAbout(subject, notes) };
}

function requireUniqueNames(runs: readonly RunToIngest[]): void {
  for (const [name, [first, second]] of groupBy(runs, ({ row }) => row.run_id)) {
    if (!first || !second) continue;
    throw new UserError(
      `two runs are named ${name}: ${first.folder} and ${second.folder}. Runs of the 2022 benchmark are named after their paths, so ingest a common parent folder to give them different names. For captures, make two datasets, and merge them: npm run dataset -- merge`,
    );
  }
}

/** Returns a note for each folder with several runs of the 2022 benchmark. */
function sharedFolderNotes(locations: readonly RunLocation[]): IngestNote[] {
  const benchmarkRuns = locations.filter(({ kind }) => kind === 'benchmark');
  const notes: IngestNote[] = [];
  for (const [folder, folderRuns] of groupBy(benchmarkRuns, (run) => run.folder)) {
    if (folderRuns.length > 1)
      notes.push({
        about: folder,
        note: `holds ${folderRuns.length} runs. The time at the end of a file’s name tells which run it belongs to`,
      });
  }
  return notes;
}

/** The mapping may be in a folder with the runs. It must then not be reported as a file that was left out. */
function withMappingAsInput(discovery: Discovery, mappingPath: string): Discovery {
  const saysMappingIsLeftOut = ({ about, note }: IngestNote) =>
    about === mappingPath && note.startsWith('left out');
  return {
    ...discovery,
    files: [...discovery.files, mappingPath],
    ignored: discovery.ignored.filter((path) => path !== mappingPath),
    notes: discovery.notes.filter((note) => !saysMappingIsLeftOut(note)),
  };
}

function notesAbout(about: string, notes: readonly string[]): IngestNote[] {
  return notes.map((note) => ({ about, note }));
}
