// Makes the rows of a dataset for runs that only have totals.

import { basename } from 'node:path';
import { checksum } from '../../common/checksum.js';
import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import { maxOf, minOf } from '../../common/extremes.js';
import { groupBy } from '../../common/group.js';
import { NOT_KNOWN, type Row } from '../../dataset/schema.js';
import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import type { Flag } from '../../vocabulary/flags.js';
import { OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { findSettings, type Mapping } from '../mapping.js';
import { IMPORTED_COLUMNS, type RunToIngest } from '../run.js';
import { at } from '../series/numbers.js';
import type { StatedRun } from '../stated-run.js';
import { draftMapping } from './draft-mapping.js';
import { meansNoFault } from './fault-words.js';
import type { TotalsLocation } from './find.js';
import { nameAfterDates, nameAfterFiles, nameAfterFolders } from './name-after-paths.js';
import { addParameters, requireTrials } from './parameters.js';
import { addOverallTotals } from './summaries/overall.js';
import type { Summary } from './summaries/summary.js';
import { tellApart } from './tell-apart.js';

interface Options {
  shared: StatedRun;
  unmapped: StatedRun;
}

/**
 * @param ignored the columns, and options of load tools, that tell no settings apart
 * @throws UserError if nothing tells which file is which run. A mapping to fill in is then written
 */
export function describeTotals(
  locations: readonly TotalsLocation[],
  mapping: Mapping,
  options: Options,
  ignored: readonly string[],
  parameters: readonly string[],
): { runs: RunToIngest[]; notes: string[] } {
  addOverallTotals(locations.map(({ run }) => run));
  const untold = new Set(
    locations.filter(
      (one) => !one.run.settings.fault && !options.unmapped.fault && !findSettings(one, mapping),
    ),
  );
  const [first] = untold;
  const hasSeveralFiles = locations.some(({ folder }) => folder !== locations[0]?.folder);
  const notes: string[] = [];
  if (first && mapping.size > 0) {
    if (untold.size === locations.length)
      throw new UserError(
        `no row of the mapping names one of these files: expected a path such as ${basename(first.folder)} in its column folder`,
      );
    notes.push(
      `left out ${counted(untold.size, 'run')} that the mapping does not name, such as ${first.name}`,
    );
  } else if (first && hasSeveralFiles && !locations.every(isOnlySeries)) throw draftMapping([...untold]);
  const hasSummaries = locations.some(({ run }) => run.tool && run.totals.length > 0);
  const kept = locations.filter((one) => mapping.size === 0 || !untold.has(one));
  addParameters(kept.map(({ run }) => run));
  const tableRuns = new Map(
    kept.map((location) => [describeRun(location, mapping, options, hasSummaries), location.run]),
  );
  const runs = [...tableRuns.keys()];
  let stillIgnored = ignored;
  if (hasSeveralFiles && mapping.size === 0 && !options.unmapped.scenario) {
    if (locations.every(isOnlySeries)) nameAfterFiles(runs, locations);
    else nameAfterFolders(runs);
    stillIgnored = nameAfterDates(runs, ignored, parameters);
  }
  spellAlike(runs);
  notes.push(...tellApart(runs, stillIgnored));
  requireTrials(tableRuns);
  for (const [{ told }, { trial }] of tableRuns) if (told && trial !== undefined) told.trial = trial;
  requireRates(runs, locations);
  if (runs.some(({ row }) => row.target_role === NOT_KNOWN && !faultDescription(row.fault)?.hitsAll))
    notes.push(
      'it is not known whether some faults hit the leader or a follower: add a column target_role, or --role',
    );
  return { runs, notes };
}

const isOnlySeries = ({ run }: TotalsLocation): boolean =>
  run.series !== undefined && run.totals.length === 0;

/** A chosen limit. Healthy trials at one target rate differ by less. */
const MAX_RATE_SPREAD = 1.2;

/** @throws UserError if runs at different target rates would become trials of one configuration */
function requireRates(runs: readonly RunToIngest[], locations: readonly TotalsLocation[]): void {
  const names = new Set(locations.filter(({ run }) => run.lacksRate).map(({ name }) => name));
  const healthy = runs.filter(
    ({ row }) => names.has(row.run_id) && row.fault === NO_FAULT && row.arrivals !== 'open',
  );
  for (const trials of groupBy(healthy, ({ row }) =>
    [row.database, row.workers, row.client_settings].join(),
  ).values()) {
    const rates = trials.flatMap(({ totals }) => totals?.[0]?.throughput_per_s ?? []);
    if (maxOf(rates) > MAX_RATE_SPREAD * minOf(rates))
      throw new UserError(
        `${trials.map(({ row }) => row.run_id).join(', ')} had different target rates, which pgbench does not print. Put each value of -R into the column rate of a mapping. The command drafts one if you give it neither --fault nor --mapping`,
      );
  }
}

/** Names that differ only in their capitals get the spelling of the first run. */
function spellAlike(runs: readonly RunToIngest[]): void {
  for (const column of ['database', 'fault'] as const)
    for (const [first, ...others] of groupBy(runs, ({ row }) => row[column]?.toLowerCase()).values())
      for (const { row } of others) Object.assign(row, { [column]: first?.row[column] });
}

/** A mapping counts before the run's file, and the file before the options. */
function describeRun(
  location: TotalsLocation,
  mapping: Mapping,
  options: Options,
  hasSummaries: boolean,
): RunToIngest {
  const run: TotalsLocation['run'] & Pick<Summary, 'hasBanner' | 'exception' | 'loadEndS'> = location.run;
  const { settings: own, totals, tool, lacksRate, series, outage, faultQuestion } = run;
  const mapped = findSettings(location, mapping);
  const told = { ...options.shared, ...(!mapped && options.unmapped), ...own, ...mapped };
  // one row of a mapping cannot tell the faults of all rows of a table
  if (own.fault) Object.assign(told, own, { scenario: undefined });
  if (told.fault && meansNoFault(told.fault))
    Object.assign(told, { fault: NO_FAULT, target_role: 'none', severity: null, severity_unit: null });
  if (own.fault && told.target_role === NOT_KNOWN)
    told.target_role = options.unmapped.target_role ?? NOT_KNOWN;
  told.facts = { ...own.facts, ...mapped?.facts };
  const rate = Number(told.facts['rate']);
  if (lacksRate && rate > 0) Object.assign(told, { arrivals: 'open', offered_per_s: rate });
  const { stated, facts, faultDetails, knownSettings, ...columns } = told;
  if (faultQuestion && (stated?.inject?.length ?? 0) < Math.max(1, faultQuestion.faultCount))
    throw faultQuestion.error;
  const failure = run.failure ?? (run.hasBanner || run.exception ? cutOffInFault(run, told) : undefined);
  // where other runs reached their summary, progress lines alone are those of a run that broke off
  const isMeasured = totals.length > 0 || outage || (series && !failure && !(tool && hasSummaries));
  const isPartOfRun = stated?.lift || stated?.inject?.some(({ text }) => !/^[0.]+\D*$/.test(text));
  const note = isPartOfRun ? 'of the whole run, although the fault lasted only for a part of it' : null;
  return {
    folder: location.folder,
    row: {
      run_id: location.name,
      ...IMPORTED_COLUMNS,
      fault: NO_FAULT,
      target_role: 'none',
      workload: OWN_WORKLOAD,
      duration_s: run.loadEndS ?? Math.max(0, ...totals.map(({ seconds }) => seconds ?? 0)),
      driver_node: 'client',
      driver_role: 'client',
      database: NOT_KNOWN,
      client_version: tool ?? null,
      ...columns,
      scenario: told.scenario ?? location.name,
      ...((series?.includesFailures || series?.omitsColumns) && {
        run_flags: 'series_incomplete' satisfies Flag,
      }),
      ...(failure && { status_reason: failure }),
      ...(!isMeasured && {
        status: 'failed',
        status_reason: failure ?? `the output of ${tool} has no totals`,
      }),
    },
    told,
    fromOptions: Object.keys(options.shared).filter((column) => !(column in { ...own, ...mapped })),
    furtherResults: run.furtherResults,
    ...(series && { series }),
    ...(outage && { outage }),
    totals: totals.map((one) => ({
      ...one,
      seconds: one.seconds ?? told.duration_s ?? null,
      note: one.note ?? note,
    })),
    benchmarkFiles: [],
    clientFolder: null,
    checksums: new Map(),
    events: [],
    evidence: [],
    samples: [],
    problems: [],
    notes: run.exception ? [`the output of ${tool} ends in an exception: ${run.exception}`] : [],
  };
}

/** A chosen limit. The stated time of a fault may be a little early. */
const MIN_LINES_AFTER_FAULT = 10;

/** Without its summary, only a stated length, the lift or further lines show that a tool outlived the fault. */
function cutOffInFault({ tool, series }: TotalsLocation['run'], told: StatedRun): string | undefined {
  const [intervals] = series?.kinds ?? [];
  if (!intervals || (told.fault ?? NO_FAULT) === NO_FAULT) return undefined;
  const last = intervals.time_s.length - 1;
  const nextLineS = at(intervals.time_s, last) + 2 * at(intervals.width_s, last);
  const faultS = Number(told.stated?.inject?.at(-1)?.text ?? 0);
  const goesOn =
    last >= MIN_LINES_AFTER_FAULT && at(intervals.time_s, last - MIN_LINES_AFTER_FAULT) >= faultS;
  const outlivedFault = told.stated?.lift || (goesOn && at(intervals.throughput_per_s, last) > 0);
  if (told.duration_s ? told.duration_s <= nextLineS : outlivedFault) return undefined;
  return `the output of ${tool} has no summary. If you stopped it yourself, state its length with --duration`;
}

export function totalsRows(runs: readonly RunToIngest[]): Row<'run_totals'>[] {
  return runs.flatMap(({ row: { run_id }, totals = [] }) => totals.map((one) => ({ run_id, ...one })));
}

/** The counts of lines are those of files of requests, so they are 0. */
export async function totalsSources(runs: readonly RunToIngest[]): Promise<Row<'sources'>[]> {
  const sources: Row<'sources'>[] = [];
  const lines = { lines: 0, lines_kept: 0, lines_layout: 0, lines_cut: 0, lines_refused: 0 };
  for (const [path, own] of groupBy(
    runs.filter(({ totals }) => totals),
    ({ folder }) => folder,
  )) {
    const file = { file: basename(path), worker: null, op: null, ...(await checksum(path)), ...lines };
    for (const { run_id, client_version } of own.map(({ row }) => row)) {
      const part = own.length > 1 && client_version ? `, run ${basename(run_id)}` : '';
      sources.push({ run_id, ...file, file: file.file + part });
    }
  }
  return sources;
}
