import { basename, join, relative, sep } from 'node:path';
import { groupBy } from '../common/group.js';

/** Names runs after their files: each gets the shortest name that no other has. `root` is the folder from which a name counts. */
export function runNamesOf(files: readonly { path: string; root: string }[]): string[] {
  const short = (one: string) =>
    one.replace(/(\.(csv|tsv|txt|log|jsonl?|ndjson|jtl|parquet))?(\.gz)?$/i, '') || one;
  const candidates = files.map(({ path, root }) => {
    const name = relative(root, path) || basename(path);
    const withFolder = join(basename(root), name);
    return [short(name), short(withFolder), name, withFolder, path.replace(/^\//, '')].map((one) =>
      one.split(sep).join('/').normalize(),
    );
  });
  const counts = groupBy(
    candidates.flatMap((names) => [...new Set(names)]),
    (name) => name,
  );
  return files.map(({ path }, i) => candidates[i]?.find((one) => counts.get(one)?.length === 1) ?? path);
}
