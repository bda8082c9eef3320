/** The child process that runs a notebook's cells. Jupyter's own runner is not used, because it reports skipped cells as successful. */
import { createConverter } from 'tslab/dist/converter.js';
import { tslabJupyter } from '../display/display.js';
import { createCellExecutor, failCellsOnUncaughtErrors } from '../kernel/cells.js';
import { mergeStreams, type Output } from './ipynb.js';

export interface ExecutionResult {
  /** The outputs of each code cell, up to the first that failed. */
  outputs: Output[][];
  failed?: { cell: number; message: string };
}

process.once('message', async (sources: string[]) => {
  process.send!(await execute(sources), () => process.exit(0));
});

async function execute(sources: readonly string[]): Promise<ExecutionResult> {
  const node = createConverter({ isJS: false, isBrowser: false });
  const converters = { node, browser: node, close: () => node.close() };
  const executor = createCellExecutor(process.cwd(), converters);
  const outputs: Output[][] = [];
  const record = (output: Output) => outputs.at(-1)?.push(output);
  for (const name of ['stdout', 'stderr'] as const)
    process[name].write = (chunk: string | Uint8Array, ...rest: unknown[]) => {
      record({ output_type: 'stream', name, text: Buffer.from(chunk).toString() });
      const callback = rest.at(-1);
      if (typeof callback === 'function') process.nextTick(callback);
      return true;
    };
  failCellsOnUncaughtErrors();
  tslabJupyter().lastWriteDisplayData = ({ data, metadata }) =>
    record({ output_type: 'display_data', data, metadata });

  for (const [cell, source] of sources.entries()) {
    outputs.push([]);
    const ok: boolean = await executor.execute(source);
    if (!ok) return { outputs, failed: { cell, message: stderrOf(outputs[cell]!) } };
  }
  return { outputs: outputs.map(mergeStreams) };
}

function stderrOf(outputs: readonly Output[]): string {
  const texts = outputs.flatMap((one) =>
    one.output_type === 'stream' && one.name === 'stderr' ? [one.text as string] : [],
  );
  return texts.join('').trim() || 'failed without a message';
}
