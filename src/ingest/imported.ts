import { closestName, UserError } from '../common/errors.js';
import { NOT_KNOWN, type Row } from '../dataset/schema.js';
import { FAULT_KINDS, faultDescription, NO_FAULT } from '../vocabulary/faults.js';
import type { Flag } from '../vocabulary/flags.js';
import { OWN_WORKLOAD } from '../vocabulary/workloads.js';
import type { RunLocation } from './find-runs.js';
import type { Log } from './logs/log.js';
import { labelledColumns, labelledSettings } from './logs/run-labels.js';
import { findSettings, type Mapping } from './mapping.js';
import { packedSettings } from './packed-runs.js';
import { IMPORTED_COLUMNS, type RunToIngest, workersWithoutFiles } from './run.js';
import type { StatedRun } from './stated-run.js';

type BenchmarkRun = Extract<RunLocation, { kind: 'benchmark' }>;

/** A chosen limit. Results have a row for each second, and an hour that is given in ms would be 42 days. */
const MAX_PLANNED_DAYS = 31;

/** Describes a run that has no capture: output files of the 2022 benchmark, a log or a history. The user supplies settings that these files lack. */
export function describeImportedRun(
  location: Exclude<RunLocation, { kind: 'capture' | 'totals' }>,
  mapping: Mapping,
  told: { shared: StatedRun; unmapped: StatedRun },
): RunToIngest {
  const { folder, name } = location;
  const given =
    findSettings(location, mapping) ??
    (told.unmapped.fault ? told.unmapped : undefined) ??
    (location.kind === 'log' ? packedSettings(location.log) : undefined);
  const labelled = labelledSettings(location, mapping, given);
  const settings = labelled?.fault ? { ...given, ...labelled } : given;
  const allStated = { ...told.shared, ...given, ...labelled };
  const { stated, facts, ...columns } = allStated;
  const isOwnLoad = location.kind !== 'benchmark';
  const log = location.kind === 'log' ? location.log : undefined;
  // a log that stands alone is taken to have no fault; beside mapped ones, it must not become their baseline by accident
  const isUnknown =
    !settings &&
    (!isOwnLoad ||
      (log !== undefined &&
        (mapping.size > 0 || (log.runName !== undefined && !log.labels && !log.settings))));
  const files = isOwnLoad ? [] : location.files;
  const row: Row<'runs'> = {
    ...IMPORTED_COLUMNS,
    run_id: name,
    // leaves out the folder `results`, because dqlite-benchmark uses this name for every run
    scenario: name.replace(/\/results(?=\/\d+$|$)/, ''),
    fault: isUnknown ? NOT_KNOWN : NO_FAULT,
    target_role: isUnknown ? NOT_KNOWN : 'none',
    workers: isOwnLoad ? null : Math.max(...files.map(({ worker }) => worker)) + 1,
    workload: NOT_KNOWN,
    duration_s: Number.NaN, // filled in later, from the requests
    driver_node: isOwnLoad ? 'client' : NOT_KNOWN,
    driver_role: isOwnLoad ? 'client' : NOT_KNOWN,
    database: isOwnLoad ? NOT_KNOWN : null,
    run_flags: isUnknown ? ('not_mapped' satisfies Flag) : null,
    ...columns,
    ...(isOwnLoad && { workload: OWN_WORKLOAD }),
  };
  if (row.duration_s > MAX_PLANNED_DAYS * 86_400)
    throw new UserError(
      `${folder}: expected a duration of at most ${MAX_PLANNED_DAYS} days, received ${row.duration_s} s, which are ${Math.ceil(row.duration_s / 86_400)} days: give the duration in seconds`,
    );
  const { trial, parameters } = labelledColumns(log?.labels ?? []);
  const sharesFolder = !isOwnLoad && name.endsWith(`/${location.writtenAtS}`);
  return {
    // `folder` names the run in messages. If several runs share a folder, the time at which their files were written tells them apart
    folder: sharesFolder ? `${folder}, files of ${location.writtenAtS}` : folder,
    row,
    fromOptions: Object.keys(told.shared).filter((column) => !(column in { ...given, ...labelled })),
    benchmarkFiles: files,
    log,
    history: location.kind === 'history' ? folder : undefined,
    stated,
    told: { ...(log?.settings && allStated), ...(trial !== undefined && { trial }) },
    parameters: { ...parameters, ...(log && findSettings(location, mapping)?.facts) },
    clientFolder: null,
    checksums: new Map(),
    events: [],
    evidence: [],
    samples: [],
    problems: isOwnLoad ? [] : fileProblems(row, files),
    notes: log ? logNotes(log, settings, isUnknown) : isOwnLoad ? [] : importNotes(settings),
  };
}

function logNotes({ files }: Log, settings: StatedRun | undefined, isUnknown: boolean): string[] {
  const notes = [...new Set(files.flatMap(({ layout }) => layout.notes))];
  if (isUnknown) notes.push('no mapping describes this run (see --mapping), so its fault is unknown');
  else if (!settings)
    notes.push('no fault is stated (see --fault and --inject-at), so it counts as a run without one');
  else if (settings.fault !== NO_FAULT && !settings.stated?.inject)
    notes.push('the time of its fault is not stated, so the fault counts for the whole run');
  return notes;
}

function importNotes(settings: StatedRun | undefined): string[] {
  const notes: string[] = [];
  const fault = settings?.fault ?? NO_FAULT;
  if (!settings)
    notes.push(
      'no mapping describes this folder (see --mapping), so the scenario is named after the folder, and the duration comes from the data',
    );
  else if (fault !== NO_FAULT && fault !== NOT_KNOWN && !faultDescription(fault)) {
    const suggestion = closestName(fault, FAULT_KINDS);
    notes.push(
      `the fault ${fault} is unknown here; the dataset keeps this name for it${suggestion ? ` (did you mean ${suggestion}?)` : ''}`,
    );
  }
  return notes;
}

/** Each worker must have an exec file (writes) and a query file (reads), except that the write-only workload kvwrite has no query file. */
function fileProblems(run: Row<'runs'>, files: BenchmarkRun['files']): string[] {
  const [workers, workload] = [run.workers ?? 0, run.workload];
  const workersOf = (op: string) =>
    new Set(files.filter((file) => file.op === op).map(({ worker }) => worker));
  const [writers, readers] = [workersOf('exec'), workersOf('query')];
  const problems = workersWithoutFiles(workers, files);
  for (const worker of new Set([...writers, ...readers])) {
    if (!writers.has(worker)) problems.push(`worker ${worker} has no exec file`);
    if (workload !== 'kvwrite' && !readers.has(worker)) problems.push(`worker ${worker} has no query file`);
    if (workload === 'kvwrite' && readers.has(worker))
      problems.push(`worker ${worker} has a query file, but the mapping says kvwrite, which only writes`);
    if (worker >= workers)
      problems.push(`worker ${worker} has files, but the mapping says ${workers} workers, numbered from 0`);
  }
  return problems;
}
