import assert from 'node:assert/strict';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execaNode } from 'execa';
import { test } from 'vitest';
import { packagePath, relativeWithSlashes } from '../../src/common/paths.js';
import { writeFiles } from '../helpers/data/logs.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';

const MAIN = packagePath('dist/src/cli/main.js');

test('--debug names the source file and the line of an error', async () => {
  const { stderr } = await execaNode(MAIN, ['summary', '--fault', 'crash', '--debug'], { reject: false });
  const [, line] = /at rejectFileOptions \(.*src[\\/]cli[\\/]data-or-log\.ts:(\d+):\d+\)/.exec(stderr) ?? [];
  const lines = readFileSync(packagePath('src/cli/data-or-log.ts'), 'utf8').split('\n');
  assert.match(lines[Number(line) - 1] ?? stderr, /throw new UserError/);
});

test('a figure of the user shares its modules with the command, whether it imports them by name or by path', async (context) => {
  const cwd = realpathSync(temporaryFolder(context));
  const inSrc = (path: string) => JSON.stringify(relativeWithSlashes(cwd, packagePath('src', path)));
  const source = `import { UserError, figure } from 'dqlite-reliability';
      import { UserError as ByPath } from ${inSrc('common/errors.js')};
      import { figure as figureByPath, MissingData } from ${inSrc('figures/parts/figure.js')};
      import baseline from ${inSrc('figures/baseline.js')};
      const isShared = await Promise.resolve(UserError === ByPath && figure === figureByPath);
      export default { ...baseline, name: 'mine', query() { throw new MissingData('shared: ' + isShared); } };`;
  writeFileSync(join(cwd, 'mine.mts'), source);
  const { all } = await execaNode(MAIN, ['figures', './mine.mts', '--out', 'out'], {
    cwd,
    all: true,
    reject: false,
  });
  assert.match(all, /shared: true/);
  assert.doesNotMatch(all, /could not be drawn/);
});

test.for([
  ['works', ''],
  ['cannot start', `threads.Worker = function () { throw new Error('no thread'); };`],
  [
    'fails',
    `const { Worker } = threads; threads.Worker = function () { return new Worker('throw 1', { eval: true }); };`,
  ],
] as const)('the fonts of the machine are found if their thread %s', async ([, change], context) => {
  const loader = pathToFileURL(packagePath('dist/src/loader/program.js'));
  const list = 'console.log(canvas.GlobalFonts.families.map(({ family }) => family).sort().join());';
  const folder = writeFiles(context, {
    'plain.cjs': `const canvas = require(${JSON.stringify(packagePath('node_modules/canvas'))}); ${list}`,
    'own.mjs': `import threads from 'node:worker_threads'; import { loadModule } from '${loader}'; ${change}
      const canvas = await loadModule('figures/render/load-canvas.js').loadCanvas(); ${list}`,
  });
  const [plain, own] = await Promise.all(
    ['plain.cjs', 'own.mjs'].map((file) => execaNode(join(folder, file))),
  );
  assert.equal(own?.stdout, plain?.stdout);
});

test('the licences of the bundled packages are shipped', () => {
  const licences = readFileSync(packagePath('dist/LICENSES.txt'), 'utf8');
  for (const name of ['commander', 'danfojs-node', 'execa', 'vega-lite', 'zod'])
    assert.match(licences, new RegExp(`^${name} \\d`, 'm'));
});
