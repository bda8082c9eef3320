import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, vi } from 'vitest';
import { writeFiles } from '../../test/helpers/data/logs.js';
import { runCli } from '../../test/helpers/run-cli.js';

const requests = (padding: string) =>
  ['start_s,latency_ms,note', ...Array.from({ length: 3000 }, (_, i) => `${i / 100},2,${padding}`)].join(
    '\n',
  );

test('after a slow import, the printed command saves the same data', async (context) => {
  const folder = writeFiles(context, { 'log.csv': requests('') });
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 6000));
  vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 6e6, system: 0 });
  const options = [
    '--fault',
    'crash',
    '--inject-at',
    '5',
    '--inject-at',
    '20',
    '--lift-at',
    '10',
    '--one-run',
  ];
  const { stderr } = await runCli(['summary', '--data', join(folder, 'log.csv'), ...options]);
  clock.mockRestore();

  assert.match(stderr, /save it, and then name log-dataset in its place/);
  const [, args = ''] = /npm run ingest -- (.*) --out log-dataset$/m.exec(stderr) ?? [];
  const out = join(folder, 'saved');
  assert.equal(
    (await runCli(['ingest', ...args.replaceAll("'", '').split(' '), '--out', out])).exitCode,
    0,
    stderr,
  );
  assert.equal(readFileSync(join(out, 'events.csv'), 'utf8').match(/fault_injected/g)?.length, 2);
});

test('a small import that only waited for a busy machine gets no advice', async (context) => {
  const folder = writeFiles(context, { 'log.csv': requests('') });
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 6000));
  vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 1e6, system: 0 });
  const { exitCode, stderr } = await runCli(['summary', '--data', join(folder, 'log.csv')]);
  assert.equal(exitCode, 0, stderr);
  assert.doesNotMatch(stderr, /save it/);
});

test('only the import of a large file tells its steps', async (context) => {
  const folder = writeFiles(context, {
    'small.csv': requests(''),
    'large.csv': requests('x'.repeat(10_000)),
  });
  const stepsOf = async (file: string) =>
    (await runCli(['summary', '--data', join(folder, file)])).stderr.match(/^importing: /gm);
  assert.equal(await stepsOf('small.csv'), null);
  assert.equal((await stepsOf('large.csv'))?.length, 3);
});
