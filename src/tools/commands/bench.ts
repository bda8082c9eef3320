import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { examples } from '../../cli/examples.js';
import type { DefineCommand } from '../../cli/options.js';
import { unknownName } from '../../common/errors.js';
import { packagePath } from '../../common/paths.js';

/** Each benchmark is in `src/tools/bench/<name>.ts`. */
const BENCHMARKS = [
  'attempts',
  'check',
  'collect',
  'compare',
  'explore',
  'figures',
  'ingest',
  'load',
  'reproduce',
  'series',
  'tables',
];

export const bench: DefineCommand = (program) => {
  program
    .command('bench')
    .description('run a benchmark of dqlite-reliability itself')
    .argument('<name>', `one of: ${BENCHMARKS.join(', ')}`)
    .configureHelp(examples('npm run bench -- ingest'))
    .addHelpText(
      'after',
      '\nEach name is that of the command to measure, with five special cases:\n  ingest    measures how fast files of dqlite-benchmark are ingested\n  attempts  measures how fast files of the client are ingested\n  tables    measures how fast plain tables of requests are ingested\n  series    measures how fast a day of ten time series is drawn\n  load      measures how late the load of a stack sends its requests\n\nBENCH_REPEATS sets how often a command is timed; default: 3.\nBENCH_SEED seeds the random splits of compare; default: 1.',
    )
    .action(async (name: string) => {
      if (!BENCHMARKS.includes(name)) throw unknownName('benchmark', name, BENCHMARKS);
      const { run } = await import(packagePath(`dist/src/tools/bench/${name}.js`));
      const folder = await mkdtemp(join(tmpdir(), `bench-${name}-`));
      await run(folder).finally(() => rm(folder, { recursive: true, force: true }));
    });
};
