import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from '../common/bundled/zod.js';
import { checksum } from '../common/checksum.js';
import { UserError } from '../common/errors.js';
import { parseJson } from '../common/parse-json.js';
import {
  type Duck,
  literal,
  REQUESTS_PARQUET_OPTIONS,
  readFilesSql,
  runSql,
  withSettings,
} from '../dataset/duck.js';
import { CLIENT_REQUESTS_SQL } from '../dataset/requests.js';
import { type Row, TABLES } from '../dataset/schema.js';
import { readCsvSql, selectList } from '../dataset/views.js';
import { copyToParquet } from '../dataset/write-table.js';
import type { RequestFacts } from './complete-run.js';
import { changedFileError, type RunToIngest, sourceRowOf } from './run.js';

/** The client writes this file into the folder `results` of a capture, beside `client.json`. */
export const ATTEMPTS_FILE = 'attempts.csv';

/** How `program` in client.json begins if the load of a stack wrote it, such as `node v20.19.2`. */
export const STACK_PROGRAM = 'node ';

const clientSchema = z.object({
  format: z.literal(1),
  program: z.string().default(''),
  config: z.object({ addresses: z.array(z.string()) }),
  // the client's own clock showed `reading_ns` at the Unix time `unix_ns`
  anchor: z.object({ reading_ns: z.int(), unix_ns: z.coerce.bigint() }),
  started_ns: z.int(),
  ended_ns: z.int().optional(),
  dispatch_lag_ns: z.object({ p99: z.number() }).nullish(),
  totals: z
    .object({ offered: z.int(), ok: z.int(), fail: z.int(), unknown: z.int(), dropped: z.int() })
    .optional(),
});

export function readClientFile(path: string) {
  // puts Unix time in quotes, because JSON.parse would round numbers above 2^53
  const text = readFileSync(path, 'utf8').replace(/("unix_ns":\s*)(\d+)/g, '$1"$2"');
  return parseJson(text, path, clientSchema);
}

interface ClientRun {
  run: RunToIngest;
  path: string;
  client: z.infer<typeof clientSchema>;
}

/** Converts the attempts.csv of all runs into one Parquet file at `path`, with Unix times. Writes no file if no run used the client. */
export async function readAttempts(
  duck: Duck,
  runs: readonly RunToIngest[],
  path: string,
  signal?: AbortSignal,
) {
  const clientRuns = runs.flatMap((run): ClientRun[] => {
    if (run.clientFolder === null) return [];
    const client = readClientFile(join(run.clientFolder, 'client.json'));
    if (client.dispatch_lag_ns) run.row.load_lag_ms = Math.max(0, client.dispatch_lag_ns.p99) / 1e6;
    return [{ run, path: join(run.clientFolder, ATTEMPTS_FILE), client }];
  });
  if (clientRuns.length === 0) return { facts: new Map<string, RequestFacts>(), sources: [] };
  return withSettings(duck, { threads: '2', memory_limit: '300MB' }, async () => {
    const sources = await describeFiles(duck, clientRuns);
    signal?.throwIfAborted();
    const usableRuns = clientRuns.filter(({ run }) => run.row.status !== 'failed');
    await writeParquet(duck, usableRuns, path);
    return { facts: await summarizeRequests(duck, usableRuns, path), sources };
  });
}

/** Lines of attempts.csv that begin with this character report progress, and contain no attempt. */
const COMMENT_PREFIX = '#';

async function describeFiles(duck: Duck, clientRuns: readonly ClientRun[]): Promise<Row<'sources'>[]> {
  const paths = clientRuns.map(({ path }) => path);
  // reads each line as one field, whatever it contains
  const csvOptions = `filename = true, header = false, auto_detect = false, delim = chr(1), quote = '', escape = '', columns = {line: 'VARCHAR'}`;
  const rows = await runSql<{ filename: string; lines: bigint; headers_and_comments: bigint }>(
    duck,
    `SELECT filename, count(*) AS lines,
       count(*) FILTER (starts_with(line, '${COMMENT_PREFIX}') OR starts_with(line, '${COLUMNS[0]}')) AS headers_and_comments
     FROM ${readFilesSql(paths, csvOptions)} GROUP BY filename`,
  );
  const byPath = new Map(rows.map((row) => [row.filename, row]));
  const sources: Row<'sources'>[] = [];
  for (const { run, path } of clientRuns) {
    const { bytes, sha256 } = await checksum(path);
    if (run.checksums.get(ATTEMPTS_FILE) !== sha256) throw changedFileError(path, run.folder);
    const lines = Number(byPath.get(path)?.lines ?? 0);
    const skippedLines = Number(byPath.get(path)?.headers_and_comments ?? 0);
    const counts = { lines, lines_kept: lines - skippedLines, lines_layout: skippedLines, lines_cut: 0 };
    sources.push(sourceRowOf(run, { worker: null, op: null, file: ATTEMPTS_FILE, bytes, sha256, ...counts }));
  }
  return sources;
}

/** The columns that the client writes. `run_id` is added here. */
const COLUMNS = TABLES.attempts.columns.map(({ name }) => name).filter((name) => name !== 'run_id');
const SELECT_LIST = COLUMNS.map((name) => {
  if (name.endsWith('_ns')) return `${name} + offset_ns AS ${name}`;
  // the Go client records a node by its address: the first address in its settings is raft1, the second is raft2, and so on
  return name === 'node'
    ? `if(has_names, node, 'raft' || list_position(addresses, node)) AS node`
    : `"${name}"`;
});

export function attemptsCsvSql(paths: readonly string[]): string {
  return readCsvSql(paths, COLUMNS, TABLES.attempts, `, comment = '${COMMENT_PREFIX}', filename = true`);
}

/** Writes the attempts of all runs with one query. An intermediate table would be slower, and hold all attempts in memory. */
async function writeParquet(duck: Duck, clientRuns: readonly ClientRun[], outPath: string): Promise<void> {
  const clients = clientRuns.map(({ run, path, client: { anchor, config, program } }) => {
    const addresses = config.addresses.map(literal).join(', ');
    return `(${literal(path)}, ${literal(run.row.run_id)}, ${anchor.unix_ns - BigInt(anchor.reading_ns)}, [${addresses}], ${program.startsWith(STACK_PROGRAM)})`;
  });
  const rows = attemptsCsvSql(clientRuns.map(({ path }) => path));
  const attempts =
    clientRuns.length > 0
      ? `SELECT run_id, ${SELECT_LIST.join(', ')} FROM ${rows}
         JOIN (VALUES ${clients.join(', ')}) clients(filename, run_id, offset_ns, addresses, has_names) USING (filename)
         ORDER BY ${TABLES.attempts.sortedBy.join(', ')}`
      : `SELECT ${selectList(TABLES.attempts, [])} WHERE false`;
  try {
    await copyToParquet(duck, attempts, outPath, REQUESTS_PARQUET_OPTIONS);
  } catch (cause) {
    const { message } = cause as Error;
    const [, path] = /^ {2}file = (.*)$/m.exec(message) ?? [];
    if (!path) throw cause;
    throw new UserError(
      `${path} cannot be read: ${message.split('\n')[0]}\nThe file is damaged: repeat the run`,
      { cause },
    );
  }
}

/** Sums up the requests of each run. @throws UserError if the totals in client.json are missing, or differ from attempts.csv */
async function summarizeRequests(duck: Duck, clientRuns: readonly ClientRun[], path: string) {
  const rows = await runSql<{ run_id: string } & Record<string, bigint>>(
    duck,
    `WITH attempts AS (FROM ${readFilesSql(path)})
     SELECT run_id, min(due_ns) AS first_ns, count(*) FILTER (outcome = 'ok' AND kind = 'write') AS acknowledged, count(*) AS offered,
       ${['ok', 'fail', 'unknown', 'dropped'].map((one) => `count(*) FILTER (outcome = '${one}') AS ${one}`).join(', ')}
     FROM (${CLIENT_REQUESTS_SQL}) GROUP BY run_id`,
  );
  const byRun = new Map(rows.map((row) => [row.run_id, row]));
  for (const { run, path, client } of clientRuns) {
    if (!client.totals)
      throw new UserError(
        `${path}: the client was stopped too early, so requests may be missing: repeat the run`,
      );
    for (const [name, count] of Object.entries(client.totals)) {
      const fileCount = byRun.get(run.row.run_id)?.[name] ?? 0n;
      if (BigInt(count) === fileCount) continue;
      throw new UserError(
        `${path}: the client counted ${count} requests as “${name}”, but the file has ${fileCount}. The file is damaged: repeat the run`,
      );
    }
  }
  return new Map<string, RequestFacts>(
    rows.map(({ run_id, first_ns, acknowledged }) => [
      run_id,
      { firstStartNs: first_ns!, acknowledgedWrites: Number(acknowledged), uncertainWrites: 0 },
    ]),
  );
}
