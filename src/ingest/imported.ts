import { closestName } from '../common/errors.js';
import { NOT_KNOWN, type Row } from '../dataset/schema.js';
import { FAULT_KINDS, faultDescription, NO_FAULT } from '../vocabulary/faults.js';
import type { Flag } from '../vocabulary/flags.js';
import type { RunLocation } from './find-runs.js';
import { findSettings, type Mapping, type RunSettings } from './mapping.js';
import { EMPTY_COLUMNS, type RunToIngest, workersWithoutFiles } from './run.js';

type BenchmarkRun = Extract<RunLocation, { kind: 'benchmark' }>;

/** Describes a run that has no capture, only output files of the 2022 benchmark. A mapping supplies settings that these files lack. */
export function describeImportedRun(location: BenchmarkRun, mapping: Mapping): RunToIngest {
  const { folder, name, files, writtenAtS } = location;
  const settings = findSettings(location, mapping);
  const row: Row<'runs'> = {
    ...EMPTY_COLUMNS,
    run_id: name,
    campaign: 'imported',
    // leaves out the folder `results`, because dqlite-benchmark uses this name for every run
    scenario: name.replace(/\/results(?=\/\d+$|$)/, ''),
    fault: NOT_KNOWN,
    target_role: NOT_KNOWN,
    workers: Math.max(...files.map(({ worker }) => worker)) + 1,
    workload: NOT_KNOWN,
    duration_s: Number.NaN, // filled in later, from the operations
    trial: 1,
    driver_node: NOT_KNOWN,
    driver_role: NOT_KNOWN,
    status: 'complete',
    runtime: NOT_KNOWN,
    source: 'imported',
    run_flags: settings ? null : ('not_mapped' satisfies Flag),
    ...settings,
  };
  return {
    // `folder` names the run in messages. If several runs share a folder, the time at which their files were written tells them apart
    folder: name.endsWith(`/${writtenAtS}`) ? `${folder}, files of ${writtenAtS}` : folder,
    row,
    benchmarkFiles: files,
    clientFolder: null,
    checksums: new Map(),
    events: [],
    evidence: [],
    samples: [],
    problems: fileProblems(row, files),
    notes: importNotes(settings, files),
  };
}

function importNotes(settings: RunSettings | undefined, files: BenchmarkRun['files']): string[] {
  const notes: string[] = [];
  if (!settings)
    notes.push(
      'no mapping describes this folder (see --mapping), so the scenario is named after the folder, and the duration comes from the data',
    );
  else if (settings.fault !== NO_FAULT && !faultDescription(settings.fault)) {
    const suggestion = closestName(settings.fault, FAULT_KINDS);
    notes.push(
      `the fault ${settings.fault} is unknown here; the dataset keeps this name for it${suggestion ? ` (did you mean ${suggestion}?)` : ''}`,
    );
  }
  const gzipCount = files.filter(({ path }) => path.endsWith('.gz')).length;
  if (gzipCount > 0) notes.push(`${gzipCount} of its files are compressed (.gz), and were unpacked`);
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
