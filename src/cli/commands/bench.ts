import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { unknownName } from '../../common/errors.js';
import { packagePath } from '../../common/paths.js';
import type { DefineCommand } from '../options.js';

/** The benchmark of each part is in `src/testing/bench-<part>.ts`. */
const PARTS = ['attempts', 'check', 'collect', 'compare', 'explore', 'figures', 'ingest', 'reproduce'];

export const bench: DefineCommand = (program) => {
  program
    .command('bench')
    .description('benchmark one part of dqlite-reliability itself')
    .argument('<part>', `one of: ${PARTS.join(', ')}`)
    .addHelpText(
      'after',
      '\nMost parts benchmark the command of the same name. The command ingest has two parts: “ingest” reads output of the 2022 benchmark,\nand “attempts” reads output of the client.\nEach part has an npm script, bench:<part>, that runs this command.\n\nExample:\n  npm run bench:ingest',
    )
    .action(async (part: string) => {
      if (!PARTS.includes(part)) throw unknownName('benchmark', part, PARTS);
      const { run } = await import(packagePath(`dist/src/testing/bench-${part}.js`));
      const folder = await mkdtemp(join(tmpdir(), `bench-${part}-`));
      await run(folder).finally(() => rm(folder, { recursive: true, force: true }));
    });
};
