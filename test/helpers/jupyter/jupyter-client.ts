import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { KERNEL } from '../../../src/notebook/kernel/kernel-spec.js';
import type { Output } from '../../../src/notebook/runner/ipynb.js';
import { thisHost, which } from '../../../src/setup/host.js';
import { jupyterCommand } from '../../../src/setup/jupyter.js';

const CLIENT_SCRIPT = `
import json, sys
from jupyter_client.manager import start_new_kernel
job = json.load(sys.stdin)
manager, client = start_new_kernel(kernel_name='${KERNEL}', startup_timeout=120, cwd=job['cwd'])
answers = []
for source in job['cells']:
    heard = []
    reply = client.execute_interactive(source, timeout=300, output_hook=heard.append)
    outputs = [{'output_type': m['header']['msg_type'], **m['content']} for m in heard if m['header']['msg_type'] not in ('status', 'execute_input')]
    answers.append({**reply['content'], 'outputs': outputs})
client.stop_channels()
manager.shutdown_kernel(now=True)
with open(job['answers'], 'w') as file: json.dump(answers, file)
`;

export interface CellReply {
  readonly status: string;
  readonly traceback?: string[];
  readonly outputs: Output[];
}

/** Runs cells with Jupyter's own client. `env` must let Jupyter find the kernel. Temporary files go to the folder `scratch`. */
export async function runCellsInJupyter(
  cells: readonly string[],
  cwd: string,
  scratch: string,
  env: Readonly<Record<string, string>>,
): Promise<CellReply[]> {
  const answers = join(scratch, 'answers.json');
  await execa(await findJupyterPython(), ['-c', CLIENT_SCRIPT], {
    input: JSON.stringify({ cells, answers, cwd }),
    env: { ...env, TZ: 'UTC', NO_COLOR: '1' },
    timeout: 600_000,
  });
  return JSON.parse(await readFile(answers, 'utf8'));
}

/** Returns what a cell printed to stdout and stderr. */
export function printedText({ outputs }: CellReply): string {
  return outputs.map((output) => (output.output_type === 'stream' ? output.text : '')).join('');
}

/** Returns the Python that Jupyter uses, which is not always the first on the PATH. */
export async function findJupyterPython(): Promise<string> {
  const { program, path } = jupyterCommand(thisHost());
  const launcher = which({ ...thisHost(), path }, program);
  if (!launcher) throw new Error('Jupyter was not found. To install it: npm run setup -- --for jupyter');
  const [, python] = /^#!\s*(\S*python\S*)/.exec(await readFile(launcher, 'utf8')) ?? [];
  return python ?? 'python3';
}
