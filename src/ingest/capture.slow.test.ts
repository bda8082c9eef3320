import assert from 'node:assert/strict';
import { cpSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import {
  contentsByPath,
  madeUpOutput,
  START_NS,
  temporaryFolder,
  writeCapture,
  writeOutputFiles,
} from '../../test/helpers/data/made-up-runs.js';
import { formatOutputFile } from '../../test/helpers/data/output-file.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { replaceInFile } from '../../test/helpers/replace-in.js';
import { type IngestOptions, ingest } from './ingest.js';

const bad: Record<string, [spoil: (capture: string) => void, message: RegExp]> = {
  'letters where a number belongs': [
    replacing(
      'results/0-exec-1700000060',
      `${START_NS + 1_000_000n} 1.000001`,
      `${START_NS + 1_000_000n} 1.00000l`,
    ),
    /0-exec-1700000060, line 8: expected/,
  ],
  'a count that disagrees': [
    replacing('results/0-exec-1700000060', 'n 3', 'n 4'),
    /0-exec-1700000060, line 1: the header says n is 4/,
  ],
  'results that changed since': [
    (c) => writeFileSync(join(c, 'results/1-exec-1700000060'), formatOutputFile(madeUpOutput(2))),
    /1-exec-1700000060 was changed: .*manifest.json/,
  ],
  'events that changed since': [replacing('events.csv', 'raft1', 'raft3'), /events.csv was changed/],
  'a results file too many': [
    (c) => writeOutputFiles(join(c, 'results'), { '2-exec-1700000060': madeUpOutput(1) }),
    /2-exec-1700000060 is not in .*manifest.json/,
  ],
  'a worker twice': [
    (c) => writeOutputFiles(join(c, 'results'), { '1-exec-1700000061': madeUpOutput(1) }),
    /worker 1 has two exec files/,
  ],
  'a listed file that is not there': [
    (c) => rmSync(join(c, 'results/1-exec-1700000060')),
    /1-exec-1700000060 is missing/,
  ],
  'a manifest that is not JSON': [replacing('manifest.json', '{', ''), /manifest.json: not JSON/],
  'a manifest of another kind': [
    replacing('manifest.json', '"duration_s": 60', '"duration_s": "60"'),
    /manifest.json: run.duration_s/,
  ],
  'a path that leaves the capture': [
    replacing('manifest.json', '"events.csv"', '"../events.csv"'),
    /not a path inside the capture/,
  ],
  'a folder that was renamed': [
    (c) => renameSync(c, join(c, '../other')),
    /run_id is run, but the folder is named other/,
  ],
  'a newer format': [
    replacing('manifest.json', '"format": 2', '"format": 3'),
    /has format 3, and this version .* reads formats 1 to 2: install a newer version/,
  ],
  'a column that is missing': [
    (c) => {
      replaceInFile(join(c, 'manifest.json'), /"workers": 2,\n/, '');
    },
    /manifest.json: run.workers/,
  ],
};

const made = temporaryFolder(afterFile);
writeCapture(join(made, 'in/run'));
await ingest({ paths: [join(made, 'in')], out: join(made, 'data') });

for (const [name, [spoil, message]] of Object.entries(bad)) {
  test(`${name}: the error names the place, and the old dataset stays`, async (context) => {
    const folder = temporaryFolder(context);
    cpSync(made, folder, { recursive: true });
    const options: IngestOptions = { paths: [join(folder, 'in')], out: join(folder, 'data') };
    const before = contentsByPath(options.out);
    spoil(join(folder, 'in/run'));
    await assertUserError(ingest(options), message);
    assert.deepEqual(contentsByPath(options.out), before);
    assert.deepEqual(readdirSync(folder).sort(), ['data', 'in']);
  });
}

function replacing(file: string, from: string, to: string): (capture: string) => void {
  return (capture) => replaceInFile(join(capture, file), from, to);
}
