import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { examples } from '../../cli/examples.js';
import type { DefineCommand } from '../../cli/options.js';
import { UserError, unknownName } from '../../common/errors.js';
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
  'sizes',
];

export const bench: DefineCommand = (program) => {
  program
    .command('bench')
    .description('run a benchmark of dqlite-reliability itself')
    .argument('<name>', `one of: ${BENCHMARKS.join(', ')}`)
    .argument('[parts...]', 'for sizes: only these inputs and jobs')
    .configureHelp(examples('npm run bench -- ingest', 'npm run bench -- sizes log pack report'))
    .addHelpText(
      'after',
      '\nEach name is that of the command to measure, with four special cases:\n  ingest    measures how fast files of dqlite-benchmark are ingested\n  attempts  measures how fast files of the client are ingested\n  sizes     times the commands and the library on tables of runs, sweeps, logs and series, at two sizes\n  load      measures how late the load of a stack sends its requests\n\nBENCH_REPEATS sets how often a command is timed; default: 3.\nBENCH_SEED seeds the random splits of compare (default: 1), and the inputs of sizes (default: a new seed).',
    )
    .action(async (name: string, parts: string[]) => {
      if (!BENCHMARKS.includes(name)) throw unknownName('benchmark', name, BENCHMARKS);
      if (parts.length > 0 && name !== 'sizes')
        throw new UserError(`${name} has no parts: leave out ${parts[0]}`);
      const { run } = await import(packagePath(`dist/src/tools/bench/${name}.js`));
      const folder = await mkdtemp(join(tmpdir(), `bench-${name}-`));
      await run(folder, parts).finally(() => rm(folder, { recursive: true, force: true }));
    });
};
