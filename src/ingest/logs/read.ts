import { mkdir, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { type Duck, withSettings } from '../../dataset/duck.js';
import type { Row } from '../../dataset/schema.js';
import type { ColumnUse } from '../column-use.js';
import type { RequestFacts } from '../complete-run.js';
import { changedFileError, MAX_SPAN_DAYS, type RunToIngest, sourceRowOf } from '../run.js';
import { stretchesOf } from './activity.js';
import { columnUseOf } from './complete.js';
import { measureFile } from './count-lines.js';
import { requireGoodRows } from './diagnose.js';
import { completeWithDoubts } from './doubts.js';
import { restoreFinalReads, setFinalReadsAside, withoutUnfitKeys } from './final-reads.js';
import { requireNoHiddenOutcome } from './hidden-outcomes.js';
import type { PlainFile } from './plain-file.js';
import { type Part, stage } from './stage.js';
import { surveyed } from './survey.js';
import { type Totals, totalsOf } from './totals.js';
import { addAttempts, type StagedRun, writeAttempts } from './write-attempts.js';

const SETTINGS = {
  threads: '2',
  memory_limit: '500MB',
  // DuckDB would turn a long IN list into a join, and compute it for all rows, even in a branch of CASE that few rows take
  disabled_optimizers: 'in_clause',
};

/** Adds the requests of all runs that have a `log` to the attempts at `path`, and completes these runs. */
export async function readLogs(
  duck: Duck,
  allRuns: readonly RunToIngest[],
  path: string,
  signal?: AbortSignal,
) {
  const runs = allRuns.filter(({ log, row }) => log?.files.length && row.status !== 'failed');
  const facts = new Map<string, RequestFacts>();
  const sources: Row<'sources'>[] = [];
  const notes: { about: string; note: string }[] = [];
  const columns: ColumnUse[] = [];
  if (runs.length === 0) return { facts, sources, notes, columns };
  const folder = `${path}.logs`;
  await mkdir(folder);
  await withSettings(duck, SETTINGS, async () => {
    const files = new Map<string, PlainFile>();
    for (const file of runs.flatMap(({ log }) => log!.files))
      if (!files.has(file.path)) {
        const plain = await surveyed(duck, file, join(folder, String(files.size)));
        await requireNoHiddenOutcome(duck, plain, join(folder, 'lenient'));
        files.set(file.path, await withoutUnfitKeys(duck, plain, join(folder, 'lenient')));
      }
    const parts = runs
      .flatMap((run, runNo) =>
        run.log!.files.map(({ path }) => ({ run, runNo, file: files.get(path)!, runName: run.log!.runName })),
      )
      .map((part, partNo) => ({ ...part, partNo }));
    const tasks = [measureFiles([...files.values()]), stage(duck, parts, folder, signal)] as const;
    const [measures] = await Promise.all(tasks).finally(() => Promise.allSettled(tasks));
    const hasKeys = parts.some(({ file }) => file.layout.fields.key);
    const finalReads = hasKeys ? await setFinalReadsAside(duck) : [];
    const totals = await totalsOf(
      duck,
      parts.map(({ runNo }) => runNo),
    );
    const runNoSql =
      runs.length === parts.length ? 'part' : `[${parts.map(({ runNo }) => runNo).join(', ')}][part + 1]`;
    const stretches = await stretchesOf(duck, `SELECT ${runNoSql} AS run, due_ns, latency_ns FROM staged`);
    // --one-run would also join the logs of a folder
    const sharesFolders = new Set([...files.keys()].map((file) => dirname(file))).size < files.size;
    const oneRunOption = sharesFolders ? '--columns run=none' : '--one-run';
    const stagedRuns: StagedRun[] = [];
    for (const [run, own] of groupBy(parts, (part) => part.run)) {
      const runId = run.row.run_id;
      const total = totals.ofRun.get(own[0]!.runNo);
      if (!total && run.log!.startNs === undefined)
        throw new UserError(`${own[0]!.file.path} has no request: expected a row for each request`);
      if (total) await requireSaneSpan(duck, own, total);
      const { file, runNo, partNo } = own[0]!;
      const log = {
        requests: `FROM staged WHERE part BETWEEN ${partNo} AND ${own.at(-1)!.partNo}`,
        file,
        stretches: stretches.get(runNo) ?? [],
        isOneRun: Boolean(run.log!.isOneRun || file.layout.isOneRun),
        oneRunOption,
      };
      const completed =
        total && (await completeWithDoubts(duck, run, { ...log, totals: total }, join(folder, 'lenient')));
      if (completed) facts.set(runId, completed.facts);
      notes.push(...(completed?.notes ?? []).map((note) => ({ about: runId, note })));
      const reads = finalReads.filter(({ part }) => completed && own.some((one) => one.partNo === part));
      for (const { part, count } of reads) totals.ofPart.set(part, (totals.ofPart.get(part) ?? 0) + count);
      if (completed)
        await restoreFinalReads(duck, run, reads, {
          ...total,
          offsetNs: completed.offsetNs,
          startNs: completed.facts.firstStartNs!,
        });
      stagedRuns.push({
        runId,
        parts: own.map(({ partNo }) => partNo),
        requests: own.reduce((sum, one) => sum + (totals.ofPart.get(one.partNo) ?? 0), 0),
        offsetNs: completed?.offsetNs ?? 0n,
        hasNamedClients: own.some(({ file }) => file.layout.hasNamedClients),
      });
    }
    for (const [file, own] of groupBy(parts, (part) => part.file)) {
      const kept = own.map(({ partNo }) => totals.ofPart.get(partNo) ?? 0);
      const allKept = kept.reduce((a, b) => a + b);
      const { bytes, sha256, lines } = measures.get(file)!;
      for (const [i, { run, runName }] of own.entries()) {
        const name = basename(file.path);
        if ((run.checksums.get(name) ?? sha256) !== sha256) throw changedFileError(file.path, run.folder);
        // of several runs in a file, the first accounts for the lines that belong to none
        const [lines_cut, lines_layout] =
          i > 0 ? [0, 0] : [file.cutLines, (lines ?? allKept) - allKept - file.cutLines];
        const counts = {
          lines: kept[i]! + lines_cut + lines_layout,
          lines_kept: kept[i]!,
          lines_layout,
          lines_cut,
        };
        sources.push(
          sourceRowOf(run, {
            worker: null,
            op: null,
            file: own.length > 1 ? `${name}, run ${runName}` : name,
            bytes,
            sha256,
            ...counts,
          }),
        );
      }
      notes.push(...file.notes.map((note) => ({ about: file.path, note })));
      columns.push(columnUseOf(file.layout));
    }
    signal?.throwIfAborted();
    await writeAttempts(duck, stagedRuns, join(folder, 'attempts.parquet'), hasKeys);
    await duck.connection.run('DROP TABLE staged; DROP TABLE IF EXISTS final_reads');
  });
  await addAttempts(duck, path, join(folder, 'attempts.parquet'));
  await rm(folder, { recursive: true });
  return { facts, sources, notes, columns };
}

async function measureFiles(files: readonly PlainFile[]) {
  const measures = new Map<PlainFile, Awaited<ReturnType<typeof measureFile>>>();
  for (const file of files) measures.set(file, await measureFile(file));
  return measures;
}

/** @throws UserError that names the row that is farthest from the others, if a run is absurdly long */
async function requireSaneSpan(
  duck: Duck,
  parts: readonly Part[],
  { firstNs, lastDueNs, meanNs }: Totals,
): Promise<void> {
  const days = Number(lastDueNs - firstNs) / 86_400e9;
  if (days <= MAX_SPAN_DAYS) return;
  const strayNs = meanNs - Number(firstNs) > Number(lastDueNs) - meanNs ? firstNs : lastDueNs;
  const expected = `a time near those of the other requests. With this one, the run lasts ${Math.round(days).toLocaleString('en-US')} days, and the limit is ${MAX_SPAN_DAYS}: check that all rows have the same clock, and the unit that was told`;
  for (const { file } of parts) {
    const { due, start, end } = file.layout.fields;
    await requireGoodRows(duck, file, [
      { field: (due ?? start ?? end)!, isBroken: `row_due_ns = ${strayNs}`, expected },
    ]);
  }
  throw new UserError(`${parts[0]!.file.path}: expected ${expected}`);
}
