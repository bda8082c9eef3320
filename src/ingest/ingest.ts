import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { UserError } from '../common/errors.js';
import { removeAbandonedScratch } from '../common/files.js';
import { groupBy } from '../common/group.js';
import { refuseOverwrite, registerInputs } from '../common/inputs.js';
import { createEstimates } from '../compat/estimates/create.js';
import { isShipped, writeFormerResults } from '../compat/write-former-results.js';
import { judgeRuns } from '../consistency/judge-runs.js';
import { type Contributor, parseContributor } from '../dataset/contributors.js';
import { copyUserFiles, createDataset, generatedFiles } from '../dataset/create.js';
import { toCsv } from '../dataset/csv.js';
import { type StudyEntry, writeDataPackage } from '../dataset/datapackage.js';
import { describeRuns, descriptionWithTotals } from '../dataset/describe-runs.js';
import { openDuck, settingsFor } from '../dataset/duck.js';
import { parseLicences } from '../dataset/licence.js';
import { removeLicenceFromReadme } from '../dataset/licence-in-readme.js';
import { NOT_KNOWN, type Row, TABLES, type TableName } from '../dataset/schema.js';
import { hasStudyFile, writeStudyFiles } from '../dataset/study-files.js';
import { parseTitle } from '../dataset/title.js';
import { writeRows } from '../dataset/write-table.js';
import { ALL_TABLES } from '../open/tables.js';
import { storeResults } from '../results/store/store.js';
import { readCapture } from './capture.js';
import { filesOf, findRuns, mappingPathsOf, type RunLocation } from './find-runs.js';
import { findStudies } from './find-studies.js';
import { describeImportedRun, numberTrials } from './imported.js';
import { keptLicence } from './kept-licence.js';
import type { LogOptions } from './logs/index.js';
import { parseLogOptions } from './logs/options.js';
import { findSettings, type Mapping, pathSuffixes, readMapping } from './mapping.js';
import { checkParts } from './parts.js';
import { readRequests } from './read-requests.js';
import type { RunToIngest } from './run.js';
import { completeSeriesRuns } from './series/write.js';
import { readSlices } from './slices.js';
import { type RunOptions, settingsOfOptions } from './stated-run.js';
import { thinSamples } from './thin-samples.js';
import { describeTotals, totalsRows, totalsSources } from './totals/describe.js';

export interface IngestOptions extends LogOptions, RunOptions {
  /** Folders with runs, logs of requests, tables with a row for each run, time series, summaries of load tools, and Jepsen histories. */
  paths: readonly string[];
  out: string;
  /** The path of a CSV file with the settings of runs that have no capture, such as their fault. It has a row for each folder or file. */
  mapping?: string;
  /** Whether to accept incomplete runs, and mark them as partial. Default: false, so that such a run is an error. */
  partial?: boolean;
  /** Keeps only one sample of a node's resources in so many seconds. Default: all samples. */
  sampleEvery?: number;
  /** The title of the dataset. Default: a title with the names of the systems and campaigns. */
  title?: string;
  /** The people who made the dataset. Each is a `Contributor`, or a text: "Name" or "Name <ORCID iD or https address>". */
  contributors?: readonly (Contributor | string)[];
  /** The licence of the data: a name such as CC-BY-4.0, a web address, your own terms, or `none`. Default: none, unless the same data has one at `out`. */
  license?: string;
  /** Aborts the ingest. An existing dataset at `out` stays unchanged. */
  signal?: AbortSignal;
}

export interface IngestReport {
  runs: Row<'runs'>[];
  sources: Row<'sources'>[];
  /** The runs of which only totals are known, if there are any. */
  onlyTotals?: string[];
  /** Those among them that also have a time series, if there are any. */
  withSeries?: string[];
  /** Files that belong to no run. */
  ignored: string[];
  /** Remarks, each with the run, campaign, folder or file that it is about. */
  notes: { about: string; note: string }[];
}

/** Makes a dataset from captures, logs of requests, and output files of the 2022 benchmark. After an error, whatever was at `out` is unchanged. */
export async function ingest(options: IngestOptions): Promise<IngestReport> {
  const contributors = options.contributors?.map((one) =>
    typeof one === 'string' ? parseContributor(one) : one,
  );
  const title = parseTitle(options.title);
  const licenses = options.license === undefined ? undefined : parseLicences(options.license);
  await removeAbandonedScratch();
  const { runs, files, studyFiles, ignored, notes } = await discoverRuns(options);
  registerInputs(files);
  const replaced = [
    ...(await generatedFiles(options.out, ALL_TABLES)),
    ...ALL_TABLES.map(({ file }) => file),
  ];
  refuseOverwrite(
    replaced.map((file) => join(options.out, file)),
    files,
  );
  const wouldReplaceUserFile = (study: StudyEntry) =>
    existsSync(join(options.out, study.path)) &&
    !replaced.includes(study.path) &&
    !hasStudyFile(options.out, study);
  return createDataset(options.out, async (folder) => {
    using duck = await openDuck({ ...settingsFor(files), temp_directory: join(folder, 'spilled') });
    const { sources, notes: requestNotes } = await readRequests(duck, runs, folder, options.signal);
    notes.push(...requestNotes, ...(await completeSeriesRuns(duck, runs, folder)));
    const withSeries = runs.flatMap(({ series, row }) => (series ? row.run_id : []));
    const { slices, sources: ofSlices, quantiles } = await readSlices(duck, runs, options.signal);
    numberTrials(runs);
    // reading the requests may have revealed more problems, such as a truncated file, so the runs are marked again
    markIncomplete(runs, options.partial);
    notes.push(...duplicateRunNotes(sources));
    sources.push(...ofSlices, ...(await totalsSources(runs.filter(({ isSliced }) => !isSliced))));
    const rows = runs.map(({ row }) => row);
    const events = runs.flatMap((run) => run.events);
    const evidence = runs.flatMap((run) => run.evidence);
    const write = <N extends TableName>(name: N, rowsOfTable: readonly Row<N>[]) =>
      writeFile(join(folder, TABLES[name].file), toCsv(name, rowsOfTable));
    await write('runs', rows);
    await write('sources', sources);
    const totals = totalsRows(runs);
    if (totals.length > 0) await write('run_totals', totals);
    if (slices.length > 0) await write('slices', slices);
    await write('events', events);
    await write('evidence', evidence);
    const { sampleEvery } = options;
    const samples = runs.flatMap((run) =>
      sampleEvery ? thinSamples(run.samples, sampleEvery) : run.samples,
    );
    await writeRows(duck, TABLES.samples, folder, samples);
    options.signal?.throwIfAborted();
    const writeCounts = await storeResults(duck, folder, createEstimates, { quantiles });
    options.signal?.throwIfAborted();
    await judgeRuns(duck, rows, writeCounts);
    // the runs have verdicts now, so their table is written again
    await write('runs', rows);
    if (!isShipped(options.out)) await writeFormerResults(duck, folder);
    options.signal?.throwIfAborted();
    const { kept, note } = licenses ? {} : await keptLicence(options.out, sources);
    if (note) notes.push({ about: options.out, note });
    await writeDataPackage(
      folder,
      {
        ...describeRuns(rows, { title, contributors }),
        ...descriptionWithTotals(rows, totals, withSeries.length),
        licenses,
        ...kept,
        studies: await writeStudyFiles(folder, studyFiles, wouldReplaceUserFile),
      },
      ALL_TABLES,
    );
    await copyUserFiles(options.out, folder, ALL_TABLES);
    if (!kept) await removeLicenceFromReadme(folder);
    const onlyTotals = runs.flatMap((run) => (run.totals && !run.isSliced ? run.row.run_id : []));
    return {
      runs: rows,
      sources,
      ignored,
      notes,
      ...(onlyTotals.length > 0 && { onlyTotals }),
      ...(withSeries.length > 0 && { withSeries }),
    };
  });
}

/** Finds the runs and describes them, but does not read their requests yet. */
export async function discoverRuns(options: Omit<IngestOptions, 'out'>) {
  const told = settingsOfOptions(options);
  const { locations, ignored, notes } = await findRuns(options.paths, options);
  const ofTotals = locations.filter((one) => one.kind === 'totals');
  const { mapping = new Map() as Mapping, notes: warnings = [] } = options.mapping
    ? readMapping(options.mapping, ofTotals.length > 0)
    : {};
  notes.push(...warnings.map((note) => ({ about: options.mapping!, note })));
  requireUseOfOptions(options, locations, mapping);
  const named = new Set(mapping.size > 0 ? locations.flatMap(mappingPathsOf).flatMap(pathSuffixes) : []);
  for (const folder of mapping.keys()) {
    if (!named.has(folder))
      notes.push({ about: options.mapping!, note: `no folder matches the row for ${folder}` });
  }
  const runs: RunToIngest[] = [];
  for (const run of locations) {
    if (run.kind === 'capture') runs.push(await readCapture(run.folder));
    else if (run.kind !== 'totals') runs.push(describeImportedRun(run, mapping, told));
  }
  const ignoredFacts = parseLogOptions(options).totalsColumns?.['ignore']?.name.split('+') ?? [];
  const totals = describeTotals(ofTotals, mapping, told, ignoredFacts);
  runs.push(...totals.runs);
  notes.push(...totals.notes.map((note) => ({ about: 'totals', note })));
  for (const [folder, folderRuns] of groupBy(
    locations.filter(({ kind }) => kind === 'benchmark'),
    (run) => run.folder,
  )) {
    if (folderRuns.length > 1)
      notes.push({
        about: folder,
        note: `holds ${folderRuns.length} runs. The time at the end of a file’s name tells which run it belongs to`,
      });
  }
  runs.sort((a, b) => (a.row.run_id < b.row.run_id ? -1 : 1));
  const clash = runs.findIndex(({ row }, i) => row.run_id === runs[i + 1]?.row.run_id);
  if (clash >= 0)
    throw new UserError(
      `two runs are named ${runs[clash]!.row.run_id}: ${runs[clash]!.folder} and ${runs[clash + 1]!.folder}. Runs of the 2022 benchmark are named after their paths, so ingest a common parent folder to give them different names. For captures, make two datasets, and merge them: npm run dataset -- merge`,
    );
  markIncomplete(runs, options.partial);
  notes.push(...checkParts(runs));
  for (const run of runs) notes.push(...run.notes.map((note) => ({ about: run.row.run_id, note })));
  const mappingPath = options.mapping && resolve(options.mapping);
  const studies = findStudies(runs);
  return {
    runs,
    studyFiles: [...studies.values()],
    files: [...new Set(locations.flatMap(filesOf)), ...studies.keys(), ...(mappingPath ? [mappingPath] : [])],
    ignored: ignored.filter((path) => path !== mappingPath && !studies.has(path)),
    notes: notes.filter(({ about, note }) => about !== mappingPath || !note.startsWith('left out')),
  };
}

/** @throws UserError if an option describes no run, because it would be dropped without a word */
function requireUseOfOptions(
  options: LogOptions & RunOptions,
  locations: readonly RunLocation[],
  mapping: Mapping,
): void {
  const imported = locations.filter(({ kind }) => kind !== 'capture');
  const [ofTotals] = Object.keys(parseLogOptions(options).totalsColumns ?? {});
  if (ofTotals && !locations.some(({ kind }) => kind === 'totals'))
    throw new UserError(
      `--columns: ${ofTotals} is for a table with a row for each run, but there is none: leave it out`,
    );
  const uses = [
    [
      ['columns', 'values'],
      locations.some(({ kind }) => kind === 'log' || kind === 'totals'),
      'logs of requests',
    ],
    [['oneRun', 'split'], locations.some(({ kind }) => kind === 'log'), 'logs of requests'],
    [['timeZone'], locations.some(hasClock), 'logs of requests'],
    [['database', 'duration', 'workers'], imported.length > 0, 'runs without a capture'],
    [
      ['scenario', 'fault', 'role', 'injectAt', 'liftAt'],
      imported.some((one) => !findSettings(one, mapping)),
      'runs that neither a capture nor a mapping describes',
    ],
  ] as const;
  for (const [names, isUsed, what] of uses) {
    const name = names.find((one) => options[one])?.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`);
    if (name && !isUsed) throw new UserError(`--${name} is for ${what}, but there are none: leave it out`);
  }
}

function hasClock(location: RunLocation): boolean {
  return location.kind === 'log' || (location.kind === 'totals' && 'series' in location.run);
}

/** Marks runs with problems as partial, unless they failed. @throws UserError if a run is partial and `allowsPartial` is false */
function markIncomplete(runs: readonly RunToIngest[], allowsPartial = false): void {
  for (const run of runs) {
    if (run.problems.length === 0 || run.row.status === 'failed') continue;
    run.row.status = 'partial';
    run.row.status_reason = run.problems.join('; ');
  }
  const incomplete = runs.filter(({ row }) => row.status === 'partial');
  if (incomplete.length === 0 || allowsPartial) return;
  const lines = incomplete.map(({ folder, problems }) => `  ${folder}: ${problems.join('; ')}`);
  const looksWriteOnly = incomplete.some(
    ({ row, benchmarkFiles }) =>
      row.workload === NOT_KNOWN && benchmarkFiles.every(({ op }) => op === 'exec'),
  );
  if (looksWriteOnly) {
    lines.push(
      'By default, dqlite-benchmark only writes, and leaves no query files. For such runs, add a column workload with the value kvwrite to the file of --mapping',
    );
  }
  throw new UserError(
    `${incomplete.length} of ${runs.length} runs are incomplete:\n${lines.join('\n')}\n--partial also ingests these runs, and marks them as partial`,
  );
}

function duplicateRunNotes(sources: readonly Row<'sources'>[]): IngestReport['notes'] {
  const filesByRun = [...groupBy(sources, ({ run_id }) => run_id)];
  const byContent = groupBy(filesByRun, ([, runFiles]) =>
    runFiles.map(({ file, sha256 }) => `${file} ${sha256}`).join('\n'),
  );
  return [...byContent.values()].flatMap(([first, ...others]) =>
    others.map(([other]) => ({
      about: other,
      note: `has the same content as ${first![0]}; both are kept, but a copy is no second trial`,
    })),
  );
}
