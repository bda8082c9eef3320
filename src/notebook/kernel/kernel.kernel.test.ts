import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, test } from 'vitest';
import { writeSyntheticDataset } from '../../../test/helpers/data/synthetic-dataset.js';
import {
  type CellReply,
  findJupyterPython,
  printedText,
  runCellsInJupyter,
} from '../../../test/helpers/jupyter/jupyter-client.js';
import { packagePath } from '../../common/paths.js';
import { mergeStreams, type Output, readNotebook, sourceOf, withOutputs } from '../runner/ipynb.js';
import { chooseNotebooks, runNotebook } from '../runner/run.js';
import { installLocalKernel, KERNEL } from './kernel-spec.js';

let dataset: string;
beforeAll(async () => {
  dataset = await mkdtemp(join(tmpdir(), 'kernel-'));
  await writeSyntheticDataset(dataset, { operations: 20_000 });
});
afterAll(() => rm(dataset, { recursive: true, force: true }));

test('the kernel gives the same outputs as npm run notebooks', async () => {
  const [path] = chooseNotebooks(['01']);
  const notebook = readNotebook(path!);
  const code = notebook.cells.filter((cell) => cell.cell_type === 'code');
  const answers = await ask(code.map(sourceOf));
  assert.deepEqual(
    answers.map(({ status }) => status),
    code.map(() => 'ok'),
  );
  const outputs = answers.map((answer) => mergeStreams(answer.outputs.map(known)));
  const here = await runNotebook(path!, { dataset });
  assert.deepEqual(withOutputs(notebook, outputs), here.notebook);
});

test('the installed kernel runs in any folder, shows last expressions, and shortens errors', async () => {
  const main = packagePath('dist/src/cli/main.js');
  const JUPYTER_DATA_DIR = join(dataset, 'jupyter');
  const installed = await execa({ env: { JUPYTER_DATA_DIR } })`node ${main} kernel install`;
  assert.match(installed.stdout, new RegExp(`^${JUPYTER_DATA_DIR}/kernels/${KERNEL}\n`));
  const [, figure, frame, grouped, unawaited, misspelt, wrong, lastLine, assigned, callback] = await ask(
    [
      `import { openDataset, show } from 'dqlite-reliability';\nconst data = await openDataset();
       const runs = await data.frame('select scenario, workers from runs');`,
      `await data.figure('baseline')`,
      'runs.head(1)',
      `import * as dfd from 'danfojs-node';
       dfd.toCSV(runs.head(2), { filePath: 'runs.csv' });
       const read = await dfd.readCSV('runs.csv', { delimiter: ',' });
       dfd.concat({ dfList: [read, runs], axis: 0 }).groupby(['scenario']).col(['workers']).median()`,
      `show(data.sql('select 1 as one'))`,
      `await data.sql('select scenari from runs');`,
      `await data.figure('baselin')`,
      `data.sql('select scenari from runs')`,
      `const rows = data.sql('select scenari from runs');`,
      `await new Promise(() => setTimeout(() => { throw new Error('in a callback'); }))`,
    ],
    { JUPYTER_DATA_DIR },
    dataset,
  );
  const [first] = figure!.outputs;
  assert.ok(first?.output_type === 'display_data');
  assert.match(String(first.data['image/png']), /^iVBOR/);
  assert.match(JSON.stringify(frame!.outputs), /<th[^>]*>scenario/);
  assert.match(JSON.stringify(grouped!.outputs), /<th[^>]*>workers_median/);
  assert.match(JSON.stringify(unawaited!.outputs), /<th[^>]*>one/);
  for (const reply of [misspelt!, lastLine!, assigned!]) {
    assert.equal(reply.status, 'error');
    assert.deepEqual(reply.traceback, ['no such column: scenari (did you mean scenario?)']);
  }
  assert.equal(callback!.status, 'error');
  assert.match(callback!.traceback!.join('\n'), /^Error: in a callback\nat: [^\n]*$/);
  assert.match(wrong!.traceback!.join('\n'), /^unknown figure: baselin \(did you mean baseline\?\)\n[^\n]*$/);
  await execa({ env: { JUPYTER_DATA_DIR } })`node ${main} kernel uninstall`;
  assert.equal(existsSync(join(JUPYTER_DATA_DIR, 'kernels', KERNEL)), false);
});

test('in an empty folder, Node has types, all printed lines arrive, and the cell after an error runs', async () => {
  const folder = await mkdtemp(join(dataset, 'empty-'));
  const [printed, , after] = await ask(
    [
      'for (let i = 0; i < 5000; i++) console.log(i, typeof process, typeof require, typeof URL, typeof setTimeout);',
      'throw new Error("oops")',
      '1 + 1',
    ],
    undefined,
    folder,
  );
  assert.equal(printedText(printed!).match(/^\d+ object function function function$/gm)?.length, 5000);
  assert.equal(printedText(after!), '2\n');
});

test('the warm-up leaves nothing behind, and the kernel survives interrupts during it', async () => {
  const script = `
import sys, time
from jupyter_client.manager import start_new_kernel
manager, client = start_new_kernel(kernel_name='${KERNEL}', startup_timeout=120)
for _ in range(40):
    time.sleep(0.15)
    manager.interrupt_kernel()
time.sleep(0.5)
heard = []
reply = client.execute_interactive('console.log(typeof (globalThis as any).rows); 1 + 1', timeout=120, output_hook=heard.append)
unknown = client.execute_interactive('rows', timeout=120, output_hook=lambda _: None)
print(reply['content']['execution_count'], ''.join(m['content'].get('text', '') for m in heard).split(), unknown['content']['status'])
manager.shutdown_kernel(now=True)`;
  const { stdout } = await execa(await findJupyterPython(), ['-c', script], {
    env: { ...(await installLocalKernel()), NO_COLOR: '1' },
  });
  assert.equal(stdout, "1 ['undefined', '2'] error");
});

async function ask(
  cells: string[],
  env?: Record<string, string>,
  cwd = packagePath('notebooks'),
): Promise<CellReply[]> {
  return runCellsInJupyter(cells, cwd, dataset, {
    ...(env ?? (await installLocalKernel())),
    DATASET: dataset,
  });
}

/** The part of an output that a notebook file keeps. */
function known(output: Output): Output {
  if (output.output_type === 'stream') {
    return { output_type: 'stream', name: output.name, text: output.text };
  }
  return { output_type: 'display_data', data: output.data, metadata: output.metadata };
}
