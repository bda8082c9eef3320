import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa, type ResultPromise } from 'execa';
import { packagePath } from '../../src/common/paths.js';

/** An installed copy of the package, and how to call its command line. */
export interface Installation {
  /** The working directory, which has no files of this project. */
  readonly folder: string;
  readonly command: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

export function runInstalled(
  { folder, command, env = {} }: Installation,
  ...args: readonly string[]
): ResultPromise<{ reject: false; all: true }> {
  const [program, ...prefix] = command;
  return execa(program!, [...prefix, ...args], { ...inTerminal(folder, env), reject: false, all: true });
}

/** Returns options for execa that start a program as from a user's terminal, without the environment variables of npm. */
function inTerminal(folder: string, env: Readonly<Record<string, string>> = {}) {
  const userEnv = Object.entries(process.env).filter(([name]) => !/^(npm_|INIT_CWD|NODE_PATH)/i.test(name));
  return { cwd: folder, extendEnv: false, env: { ...Object.fromEntries(userEnv), ...env } };
}

const [, README_EXAMPLE] = /```ts\n(?:import [^\n]*\n)+(.*?)```/s.exec(
  readFileSync(packagePath('docs/reference/figures.md'), 'utf8'),
)!;
/** The example of docs/reference/figures.md, with the import that works in any folder. */
const OWN_FIGURE = `import { figure } from 'dqlite-reliability';\n${README_EXAMPLE}`;

/** Checks that `figures` and `report` use the study if --data is missing, and that errors name `programName`. */
export async function assertShowsStudy(installation: Installation, programName: string): Promise<void> {
  const { folder } = installation;
  await writeFile(join(folder, 'my-figure.ts'), OWN_FIGURE);
  await writeFile(join(folder, 'broken.ts'), 'export default figure({');
  const selection = ['--only', 'baseline,reads-by-fault'];
  const figures = await runInstalled(installation, 'figures', 'my-figure.ts', 'broken.ts', ...selection);
  assert.equal(figures.exitCode, 0, figures.all);
  assert.match(
    figures.all,
    /uses data\/shipped\/study.*broken\.ts cannot be used:\n +broken\.ts:1:.*in figures$/ms,
  );
  const files = await readdir(join(folder, 'figures'));
  for (const name of ['baseline.svg', 'baseline.pdf', 'reads-by-fault.png'])
    assert.ok(files.includes(name), name);

  const report = await runInstalled(installation, 'report', '--out', 'report.html');
  assert.equal(report.exitCode, 0, report.all);
  assert.match(await readFile(join(folder, 'report.html'), 'utf8'), /^<!doctype html>.*vega/is);

  const { all } = await runInstalled(installation, 'summary', '--data', 'nothing');
  assert.match(all, new RegExp(`expected a folder that "${programName} ingest" made`));
}

export async function assertExplores(installation: Installation): Promise<void> {
  const explorer = runInstalled(installation, 'explore', '--no-open');
  try {
    const [line] = await once(explorer.stdout!, 'data');
    const address = new URL(String(line).trim());
    const page = await (await fetch(address)).text();
    const [, script = ''] = /<script type="module" src="([^"]+)"/.exec(page) ?? [];
    const response = await fetch(new URL(script, address));
    assert.equal(response.status, 200, script);
    assert.ok((await response.text()).length > 100_000, 'expected a script with its dependencies bundled');
  } finally {
    explorer.kill('SIGINT');
    await explorer;
  }
}

const PROGRAM = `
import { type Data, figure, type Frame, openDataset, plot, type Row } from 'dqlite-reliability';

const data: Data = await openDataset();
const all = await data.query<Row<'runs'>>('from runs');
const runs: Frame<{ scenario: string; workers: number }> = await data.frame('select scenario, workers from runs');
const mean: number = runs.danfo.column('workers').mean();
const drawing = await plot(runs, { mark: 'bar', x: 'scenario', y: 'workers' });
console.log(all.length > 0, mean > 0, 'svg' in drawing, typeof figure);
data.close();

export const workersOf = (run: Row<'runs'>): number => run.workers ?? 1;
`;

export async function assertCompiles({ folder }: Installation): Promise<void> {
  const compilerOptions = {
    target: 'es2022',
    module: 'nodenext',
    strict: true,
    skipLibCheck: false,
    types: ['node'],
  };
  await writeFile(join(folder, 'program.mts'), PROGRAM);
  await writeFile(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['program.mts'] }));
  const compiler = packagePath('node_modules/@build/typescript/bin/tsc');
  const compilation = await execa(process.execPath, [compiler, '-p', folder], { reject: false, all: true });
  assert.equal(compilation.exitCode, 0, compilation.all);
  const { stdout } = await execa(process.execPath, ['program.mjs'], inTerminal(folder));
  assert.equal(stdout, 'true true true function');
}

/** Checks that the package has left the command `tsc` to the project's own TypeScript. */
export async function assertKeepsCompiler(folder: string): Promise<void> {
  const { version } = JSON.parse(
    await readFile(join(folder, 'node_modules/typescript/package.json'), 'utf8'),
  );
  const { stdout } = await execa('npx', ['--no-install', 'tsc', '-v'], inTerminal(folder));
  assert.equal(stdout, `Version ${version}`);
}
