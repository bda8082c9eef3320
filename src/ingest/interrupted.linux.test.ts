import assert from 'node:assert/strict';
import { once } from 'node:events';
import { linkSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { execa } from 'execa';
import { test } from 'vitest';
import {
  contentsByPath,
  madeUpOutput,
  TWO_WORKERS,
  temporaryFolder,
  writeCapture,
  writeOutputFiles,
} from '../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { replaceInFile } from '../../test/helpers/replace-in.js';
import { packagePath } from '../common/paths.js';
import { verify } from '../sharing/verify/verify.js';
import { ingest } from './ingest.js';

test('after Ctrl-C the old dataset stays, and after a kill the next ingest cleans up', async (context) => {
  const folder = temporaryFolder(context);
  // takes seconds to read
  writeOutputFiles(join(folder, 'in/run'), { '0-exec-1': madeUpOutput(20_000) });
  for (let i = 1; i < 1000; i++) {
    linkSync(join(folder, 'in/run/0-exec-1'), join(folder, `in/run/${i >> 1}-${i % 2 ? 'query' : 'exec'}-1`));
  }
  const out = join(folder, 'data');
  const stopIt = async (signal: NodeJS.Signals) => {
    const args = [packagePath('dist/src/cli/main.js'), 'ingest', join(folder, 'in'), '--out', out];
    const child = execa(process.execPath, args, { reject: false });
    await once(child.stderr, 'data');
    while (!readdirSync(folder).some((name) => name.endsWith('.tmp'))) await setTimeout(2);
    child.kill(signal);
    return child;
  };
  const { exitCode, stderr } = await stopIt('SIGINT');
  assert.deepEqual(
    [exitCode, stderr],
    [130, 'importing: reading the measurements …\nerror: stopped by SIGINT'],
  );
  assert.deepEqual(readdirSync(folder), ['in']);
  await stopIt('SIGKILL');
  assert.equal(readdirSync(folder).filter((name) => name.endsWith('.tmp')).length, 1);
  writeOutputFiles(join(folder, 'small/run'), TWO_WORKERS);
  await ingest({ paths: [join(folder, 'small')], out });
  assert.deepEqual(readdirSync(folder).sort(), ['data', 'in', 'small']);
});

test('the old dataset is put back if the process was killed while replacing it', async (context) => {
  const folder = temporaryFolder(context);
  writeCapture(join(folder, 'in/run'));
  const options = { paths: [join(folder, 'in')], out: join(folder, 'data') };
  await ingest(options);
  const before = contentsByPath(options.out);
  renameSync(options.out, join(folder, 'data.old.4000000-0123abcd.tmp'));
  replaceInFile(join(folder, 'in/run/results/0-exec-1700000060'), 'n 3', 'n 4');
  await assertUserError(ingest(options), /the header says n is 4/);
  assert.deepEqual(contentsByPath(options.out), before);
  assert.deepEqual(readdirSync(folder).sort(), ['data', 'in']);
});

test('the second of two ingests into one folder is refused', async (context) => {
  const folder = temporaryFolder(context);
  writeCapture(join(folder, 'in/run'));
  const options = { paths: [join(folder, 'in')], out: join(folder, 'data') };
  const results = await Promise.allSettled([ingest(options), ingest(options)]);
  const lost = results.filter(({ status }) => status === 'rejected') as PromiseRejectedResult[];
  assert.equal(lost.length, 1);
  assert.match(lost[0]!.reason.message, /is being written by another process/);
  assert.deepEqual(await verify(options.out), []);
});
