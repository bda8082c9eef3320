import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { type TestContext, test } from 'vitest';
import {
  madeUpOutput,
  START_NS,
  TWO_WORKERS,
  temporaryFolder,
  writeOutputFiles,
} from '../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { readDataPackage } from '../dataset/datapackage.js';
import { mapping2022 } from '../evaluation-2022/mapping.js';
import { findRuns } from './find-runs.js';
import { discoverRuns, ingest } from './ingest.js';

/** A run of one worker. Its files were written `after` seconds later than the others. */
function oneWorker(after = 0) {
  const start = START_NS + BigInt(after) * 1_000_000_000n;
  return {
    [`0-exec-${1700000060 + after}`]: madeUpOutput(3, [], start),
    [`0-query-${1700000061 + after}`]: madeUpOutput(5, [], start),
  };
}

const MAPPED = 'folder,scenario,fault,target_role,severity,severity_unit,workers,duration_s';

/** What is known of the runs in a folder before their results are read, with a mapping of these lines. */
async function imported(context: TestContext, write: (folder: string) => void, ...mapping: string[]) {
  const folder = temporaryFolder(context);
  write(join(folder, 'in'));
  const file = join(folder, 'mapping.csv');
  writeFileSync(file, mapping.map((line) => `${line}\n`).join(''));
  const { runs, notes, ignored } = await discoverRuns({
    paths: [join(folder, 'in')],
    keepCopies: true,
    ...(mapping.length > 0 ? { mapping: file } : {}),
  });
  return { runs: runs.map(({ row }) => row), notes: notes.map(({ note }) => note).join('\n'), ignored };
}

test('everything about an imported run is unknown, except what its files and a mapping say', async (context) => {
  const { runs } = await imported(context, (folder) => writeOutputFiles(join(folder, 'mine'), TWO_WORKERS));
  const { fault, target_role, workload, driver_node, driver_role, runtime } = runs[0]!;
  assert.deepEqual(
    [fault, target_role, workload, driver_node, driver_role, runtime],
    Array(6).fill('unknown'),
  );
  const mapped = await imported(
    context,
    (folder) => writeOutputFiles(join(folder, 'mine'), TWO_WORKERS),
    `${MAPPED},workload`,
    'mine,slow,disk-throttle,follower,1000,bytes_per_s,2,30,kvreadwrite',
  );
  const [run] = mapped.runs;
  assert.deepEqual([run?.workload, run?.runtime, run?.inject_at_s], ['kvreadwrite', 'unknown', null]);
});

test('the mapping for 2022 says how those runs were made', async (context) => {
  const { runs } = await imported(context, (folder) =>
    writeOutputFiles(join(folder, 'baseline/1_thread'), oneWorker()),
  );
  const [run] = runs;
  assert.deepEqual(
    [run?.workload, run?.driver_node, run?.driver_role, run?.runtime, run?.inject_at_s],
    ['write100-then-read', 'raft1', 'leader', 'compose', null],
  );
  assert.equal(mapping2022('memory-leader-50mb')?.inject_at_s, 0);
});

test('several runs in one folder are told apart by the times of their files', async (context) => {
  const write = (folder: string) => {
    writeOutputFiles(join(folder, 'results'), { ...oneWorker(), ...oneWorker(7), ...oneWorker(90_000) });
  };
  const { runs, notes } = await imported(context, write);
  assert.deepEqual(
    runs.map(({ run_id, scenario, status }) => [run_id, scenario, status]),
    [
      ['results/1700000060', 'results/1700000060', 'complete'],
      ['results/1700000067', 'results/1700000067', 'complete'],
      ['results/1700090060', 'results/1700090060', 'complete'],
    ],
  );
  assert.match(notes, /holds 3 runs\. The time at the end/);
});

test('a mapping names all runs of a folder, or one of them by its time', async (context) => {
  const write = (folder: string) =>
    writeOutputFiles(join(folder, 'results'), { ...oneWorker(), ...oneWorker(90_000) });
  const { runs } = await imported(
    context,
    write,
    MAPPED,
    'results,calm,none,none,,,1,60',
    'results/1700090060,slow,network-delay,leader,20,ms,1,60',
  );
  assert.deepEqual(
    runs.map(({ scenario }) => scenario),
    ['calm', 'slow'],
  );
});

test('a missing file is not replaced by that of another run', async (context) => {
  const write = (folder: string) => {
    const [exec] = Object.entries(oneWorker());
    const [, query] = Object.entries(oneWorker(3600));
    writeOutputFiles(join(folder, 'baseline/1_thread'), Object.fromEntries([exec!, query!]));
  };
  await assertUserError(
    imported(context, write),
    /2 of 2 runs are incomplete:\n.*files of 1700000060: worker 0 has no query file\n.*files of 1700003661: worker 0 has no exec file/,
  );
});

test('a folder named results gets the name of the folder around it', async (context) => {
  const { runs } = await imported(context, (folder) => {
    for (const one of ['plain', 'disk']) writeOutputFiles(join(folder, one, 'results'), oneWorker());
  });
  assert.deepEqual(
    runs.map(({ run_id, scenario }) => [run_id, scenario]),
    [
      ['disk/results', 'disk'],
      ['plain/results', 'plain'],
    ],
  );
});

test('a workload that only writes has no query files, if a mapping names it', async (context) => {
  const { '0-exec-1700000060': exec } = oneWorker();
  const write = (folder: string) => writeOutputFiles(join(folder, 'mine'), { '0-exec-1700000060': exec! });
  await assertUserError(imported(context, write), /worker 0 has no query file\n.*kvwrite/);
  const line = 'mine,calm,none,none,,,1,60';
  const { runs } = await imported(context, write, `${MAPPED},workload`, `${line},kvwrite`);
  assert.deepEqual([runs[0]?.workload, runs[0]?.status], ['kvwrite', 'complete']);
  await assertUserError(
    imported(context, write, `${MAPPED},workload`, `${line},kvwrites`),
    /line 2, column workload: .*kvwrite/,
  );
});

test('an error names linked folders and archives', async (context) => {
  const folder = temporaryFolder(context);
  writeOutputFiles(join(folder, 'real/run'), oneWorker());
  await assertUserError(
    imported(context, (place) => {
      mkdirSync(place);
      symlinkSync(join(folder, 'real/run'), join(place, 'run'), 'junction');
      writeFileSync(join(place, 'run.tar.gz'), '');
    }),
    /contains no run.*\n.*run.tar.gz is compressed: unpack it first\n.*run is a link, and links to folders are not followed/,
  );
});

test('compressed results files are read, with a note', async (context) => {
  const folder = temporaryFolder(context);
  writeOutputFiles(join(folder, 'in/run'), oneWorker());
  const file = join(folder, 'in/run/0-exec-1700000060');
  writeFileSync(`${file}.gz`, gzipSync(readFileSync(file)));
  rmSync(file);
  const out = join(folder, 'data');
  const { runs, sources } = await ingest({ paths: [join(folder, 'in')], out });
  assert.equal(runs[0]?.status, 'complete');
  assert.deepEqual(
    sources.map(({ file, lines_kept }) => [file, lines_kept]),
    [
      ['0-exec-1700000060', 3],
      ['0-query-1700000061', 5],
    ],
  );
  assert.deepEqual((await readDataPackage(out)).contributors, []);
});

test('the unit of a severity must fit its fault, and an unknown fault gets a note', async (context) => {
  const write = (folder: string) => writeOutputFiles(join(folder, 'mine'), oneWorker());
  const run = async (fault: string, unit: string) =>
    imported(context, write, MAPPED, `mine,slow,${fault},follower,20,${unit},1,60`);
  const { runs } = await run('Network delay', '');
  assert.deepEqual([runs[0]?.fault, runs[0]?.severity_unit], ['network-delay', 'ms']);
  await assertUserError(run('network-delay', 's'), /line 2, column severity_unit: expected ms, received "s"/);
  await assertUserError(run('gremlins', 'furlongs'), /severity_unit: expected one of burners, .*"furlongs"/);
  const { notes } = await run('network-dely', 'ms');
  assert.match(notes, /network-dely.*did you mean network-delay\?/);
});

test('accents in the folder names of a Mac become normal letters', async (context) => {
  const { runs } = await imported(context, (folder) =>
    writeOutputFiles(join(folder, 're\u0301seau'), oneWorker()),
  );
  assert.deepEqual([runs[0]?.run_id, runs[0]?.scenario], ['r\u00e9seau', 'r\u00e9seau']);
});

test('a capture that collect has not finished is no run', async (context) => {
  const folder = temporaryFolder(context);
  writeOutputFiles(join(folder, 'done'), oneWorker());
  writeOutputFiles(join(folder, 'crash-leader-t2.4242.tmp/results'), oneWorker(100));
  assert.deepEqual(
    (await findRuns([folder])).locations.map(({ name }) => name),
    ['done'],
  );
});

test('a duration of more than a week is refused, because it has the wrong unit', async (context) => {
  const folder = temporaryFolder(context);
  writeOutputFiles(join(folder, 'mine'), oneWorker());
  await discoverRuns({ paths: [folder], duration: 14 * 86_400 });
  await assertUserError(
    discoverRuns({ paths: [folder], duration: 3_600_000 }),
    /at most 31 days, received 3600000 s.* 42 days/,
  );
});
