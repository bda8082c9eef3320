// Stops an import that has a file beside its copy, which would count as further trials or requests.

import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { checksum } from '../common/checksum.js';
import { UserError } from '../common/errors.js';
import { groupBy } from '../common/group.js';
import { mapping2022 } from '../evaluation-2022/mapping.js';
import { comparablePath } from './find-runs.js';
import { readHead } from './logs/head.js';
import { pathSuffixes } from './mapping.js';
import type { RunToIngest } from './run.js';

/** @param queryFiles those that the query reads, if there is one. @throws UserError that names the first two with one checksum */
export async function requireNoCopies(
  runs: readonly RunToIngest[],
  queryFiles: readonly string[] | undefined,
): Promise<void> {
  // runs that failed in the same way print the same
  const measured = runs.filter(({ row }) => row.source === 'imported' && row.status !== 'failed');
  const inputs = queryFiles?.map((file) => [file]) ?? measured.flatMap(inputsOf);
  const distinct = new Map(inputs.map((files) => [files.map((file) => resolve(file)).join(), files]));
  const bySize = groupBy([...distinct.values()], (files) => files.map((file) => statSync(file).size).join());
  // only files of the same size and the same beginning have to be read whole
  const suspects = withSeveral(bySize).flatMap((sameSize) => withSeveral(groupBy(sameSize, beginningOf)));
  for (const similar of suspects) {
    const originals = new Map<string, string>();
    for (const files of similar.filter((own) => own.some(hasContent))) {
      const [file = ''] = files;
      const content = (await Promise.all(files.map(checksum))).map(({ sha256 }) => sha256).join();
      const original = originals.get(content);
      if (original)
        throw new UserError(
          `${original} and ${file} have the same content. If one is a copy, remove it. If both are meant, add --keep-copies. Equal logs, or equal summaries of a load tool, still count as one trial of a configuration`,
        );
      originals.set(content, file);
    }
  }
}

/** The files of a run of the 2022 benchmark are compared together. */
function inputsOf({ log, benchmarkFiles, folder }: RunToIngest): string[][] {
  if (benchmarkFiles.length > 0) {
    // the published results have two runs twice
    const isPublished = pathSuffixes(comparablePath(folder)).some(mapping2022);
    return isPublished ? [] : [benchmarkFiles.map(({ path }) => path)];
  }
  return log ? log.files.map(({ path }) => [path]) : [[folder]];
}

const withSeveral = (groups: ReadonlyMap<string, string[][]>): string[][][] =>
  [...groups.values()].filter((group) => group.length > 1);

const beginningOf = (files: readonly string[]): string =>
  files.flatMap((file) => readHead(file).lines).join();

const hasContent = (file: string): boolean => readHead(file).lines.some((line) => line.trim());
