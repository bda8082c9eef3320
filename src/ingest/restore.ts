import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { UserError } from '../common/errors.js';
import { move } from '../common/move.js';
import { isInside } from '../common/paths.js';
import { writeWithLock } from '../common/write-with-lock.js';
import type { Dataset } from '../dataset/open.js';
import type { Row } from '../dataset/schema.js';
import { NO_MINIMUM } from '../evaluation-2022/benchmark-file.js';

const msSql = (ns: string) => `(${ns} // 1000000) || '.' || lpad((${ns} % 1000000)::varchar, 6, '0')`;

/** Prints an output file exactly as the 2022 benchmark does. This is done in SQL, because DuckDB uses all cores. */
const FILE_TEXT_SQL = `
  select concat_ws(chr(10), 'n ' || n, 'n_err ' || n_err,
    'avg [ms] ' || ${msSql('coalesce(total_ns // n, 0)')},
    'max [ms] ' || ${msSql('coalesce(max_ns, 0)')},
    'min [ms] ' || ${msSql(`coalesce(min_ns, ${NO_MINIMUM})`)},
    'measurements [timestamp in ns] [ms]', success_lines, '', 'errors', error_lines, '', '') as text
  from (
    select count(latency_ns) as n, count(error) as n_err, sum(latency_ns) as total_ns, max(latency_ns) as max_ns, min(latency_ns) as min_ns,
      string_agg(start_ns || ' ' || ${msSql('latency_ns')}, chr(10) order by seq) as success_lines,
      string_agg(start_ns || ' ' || error, chr(10) order by seq) as error_lines
    from operations where run_id = $run_id and op = $op and worker = $worker)`;

/** Rebuilds the text of an output file of the 2022 benchmark from a dataset's operations. Pass the file's row of the table `sources`. */
export async function restoredText(
  dataset: Pick<Dataset, 'query'>,
  { run_id, op, worker }: Row<'sources'>,
): Promise<string> {
  const [row] = await dataset.query<{ text: string }>(FILE_TEXT_SQL, { run_id, op, worker });
  return row!.text;
}

/** Restores the output files of the 2022 benchmark from a dataset. Skips files that were cut off, or whose operations the dataset lacks. */
export async function restoreBenchmarkFiles(
  dataset: Dataset,
  out: string,
): Promise<{ written: number; skipped: string[] }> {
  const target = resolve(out);
  if (existsSync(target)) throw new UserError(`${out} exists already: choose a new folder`);
  const sources = await dataset.query<Row<'sources'>>(
    'select * from sources where op is not null order by run_id, op, worker',
  );
  if (sources.length === 0) {
    throw new UserError(
      `${dataset.folder} has no output files of the 2022 benchmark, so nothing can be restored. If its runs were made with the client, their original files are in their captures`,
    );
  }
  const skipped: string[] = [];
  await writeWithLock(target, async (folder) => {
    await mkdir(folder);
    for (const source of sources) {
      const name = `${source.run_id}/${source.file}`;
      const path = resolve(folder, name);
      if (!isInside(folder, path))
        throw new UserError(
          `sources: ${name} is not a path inside the new folder: copy the dataset again from where it was made`,
        );
      const text = await restoredText(dataset, source);
      if (hash('sha256', text) !== source.sha256) {
        skipped.push(name);
        continue;
      }
      await mkdir(dirname(path), { recursive: true });
      await writeFile(path, text);
    }
    await move(folder, target);
  });
  return { written: sources.length - skipped.length, skipped };
}
