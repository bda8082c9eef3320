import { basename, dirname, join, relative, sep } from 'node:path';
import { groupBy } from '../../common/group.js';
import { looksLikeHistory } from '../../consistency/jepsen/events.js';
import { readHead } from '../logs/head.js';

export interface FoundHistory {
  path: string;
  /** The folder from which the name of its run counts. */
  root: string;
}

export function isHistory(path: string): boolean {
  return looksLikeHistory(readHead(path).lines.join('\n'));
}

/** Finds the histories below `root`. Jepsen repeats a history in other formats, key by key in `independent/`, and partly in results.edn. */
export function historiesAmong(paths: readonly string[], root: string): FoundHistory[] {
  const isWhole = (path: string) => !relative(root, dirname(path)).split(sep).includes('independent');
  return paths
    .filter((path) => /(?<!\bresults)\.edn(\.gz)?$/i.test(path) && isWhole(path) && isHistory(path))
    .map((path) => ({ path, root }));
}

/** Names each run after its file, or after its folder if the file has Jepsen's usual name. Longer names tell namesakes apart. */
export function runsOfHistories(found: readonly FoundHistory[]) {
  const distinct = [...new Map(found.map((one) => [one.path, one])).values()];
  const candidates = distinct.map(({ path, root }) => {
    const name = relative(root, path);
    const short = (one: string) => one.replace(/(\.\w+)?(\.gz)?$/, '').replace(/(?<=.)[/\\]history$/, '');
    const names = [short(name), short(join(basename(root), name)), name, path.replace(/^\//, '')];
    return [...new Set(names.map((one) => one.split(sep).join('/').normalize()))];
  });
  const counts = groupBy(candidates.flat(), (name) => name);
  return distinct.map(({ path }, i) => {
    const name = candidates[i]!.find((one) => counts.get(one)!.length === 1)!;
    return { kind: 'history', folder: path, name } as const;
  });
}
