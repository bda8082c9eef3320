import { resolve } from 'node:path';
import { judgeRuns } from '../../consistency/judge-runs.js';
import { copyUserFiles } from '../../dataset/create.js';
import { dayOf } from '../../dataset/date.js';
import { describeRuns } from '../../dataset/describe-runs.js';
import { licensingOf } from '../../dataset/licence.js';
import { migrationOf } from '../../migrate/index.js';
import { rewrite } from './rewrite.js';

/** Computes results and verdicts again. Keeps the title, summary, authors, licence, version, README.md and the user's files. Returns the number of runs. */
export async function upgrade(folder: string, out = folder, overwritesOut = false): Promise<number> {
  // even a derived title stays, because it may have been cited
  const { title } = await migrationOf(folder);
  return rewrite([folder], out, {
    updateVerdicts: judgeRuns,
    replace: overwritesOut || resolve(out) === resolve(folder),
    describe: ([oldPackage], runs) => {
      const { summary, contributors, version, created, changes, keywords, id, sources } = oldPackage!;
      return {
        ...describeRuns(runs, { title, contributors }),
        ...licensingOf(oldPackage!),
        summary,
        version,
        ...(dayOf(created) && { created }),
        changes,
        keywords,
        id,
        sources,
      };
    },
    copyOtherFiles: (newFolder) => copyUserFiles(folder, newFolder),
  });
}
