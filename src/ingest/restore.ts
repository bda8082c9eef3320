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

/** Prints the output files of a run exactly as the 2022 benchmark does. This is done in SQL, because DuckDB uses all cores. */
const FILE_TEXTS_SQL = `
  select file, sha256, concat_ws(chr(10), 'n ' || coalesce(n, 0), 'n_err ' || coalesce(n_err, 0),
    'avg [ms] ' || ${msSql('coalesce(total_ns // n, 0)')},
    'max [ms] ' || ${msSql('coalesce(max_ns, 0)')},
    'min [ms] ' || ${msSql(`coalesce(min_ns, ${NO_MINIMUM})`)},
    'measurements [timestamp in ns] [ms]', success_lines, '', 'errors', error_lines, '', '') as text
  from sources left join (
    select op, worker, count(latency_ns) as n, count(error) as n_err, sum(latency_ns) as total_ns, max(latency_ns) as max_ns, min(latency_ns) as min_ns,
      string_agg(start_ns || ' ' || ${msSql('latency_ns')}, chr(10) order by seq) as success_lines,
      string_agg(start_ns || ' ' || error, chr(10) order by seq) as error_lines
    from operations where run_id = $run_id group by op, worker
  ) using (op, worker)
  where run_id = $run_id and op is not null order by op, worker`;

type RestoredFile = Pick<Row<'sources'>, 'file' | 'sha256'> & { text: string };

/** Restores the output files of the 2022 benchmark from a dataset. Skips files that were cut off, or whose operations the dataset lacks. */
export async function restoreBenchmarkFiles(
  dataset: Dataset,
  out: string,
): Promise<{ written: number; skipped: string[] }> {
  const target = resolve(out);
  if (existsSync(target)) throw new UserError(`${out} exists already: choose a new folder`);
  const runs = await dataset.query<{ run_id: string }>(
    'select distinct run_id from sources where op is not null order by run_id',
  );
  if (runs.length === 0) {
    throw new UserError(
      `${dataset.folder} has no output files of the 2022 benchmark, so nothing can be restored. If its runs were made with the client, their original files are in their captures`,
    );
  }
  const skipped: string[] = [];
  let written = 0;
  await writeWithLock(target, async (folder) => {
    await mkdir(folder);
    for (const { run_id } of runs) {
      for (const { file, sha256, text } of await dataset.query<RestoredFile>(FILE_TEXTS_SQL, { run_id })) {
        const name = `${run_id}/${file}`;
        const path = resolve(folder, name);
        if (!isInside(folder, path))
          throw new UserError(
            `sources: ${name} is not a path inside the new folder: copy the dataset again from where it was made`,
          );
        if (hash('sha256', text) !== sha256) {
          skipped.push(name);
          continue;
        }
        await mkdir(dirname(path), { recursive: true });
        await writeFile(path, text);
        written += 1;
      }
    }
    await move(folder, target);
  });
  return { written, skipped };
}
