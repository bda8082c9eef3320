import { resolve } from 'node:path';
import { judgeRuns } from '../../consistency/judge-runs.js';
import { copyUserFiles } from '../../dataset/create.js';
import { describeRuns } from '../../dataset/describe-runs.js';
import { rewrite } from './rewrite.js';

/** Computes results and verdicts again. Keeps the title, authors, version and README.md, and all files that are not part of the dataset. */
export async function upgrade(folder: string, out = folder, replace = false): Promise<number> {
  return rewrite([folder], out, {
    updateVerdicts: judgeRuns,
    replace: replace || resolve(out) === resolve(folder),
    describe: ([oldPackage], runs) => {
      const { title, contributors, version, keywords, id } = oldPackage!;
      return { ...describeRuns(runs, { title, contributors }), version, keywords, id };
    },
    copyOtherFiles: (newFolder) => copyUserFiles(folder, newFolder),
  });
}
