import assert from 'node:assert/strict';
import { execa } from 'execa';
import { beforeAll, test } from 'vitest';
import { findJupyterPython } from '../../../test/helpers/jupyter/jupyter-client.js';
import { installLocalKernel, KERNEL } from './kernel-spec.js';

const SESSION = `
import json, nbformat, subprocess
from jupyter_client.manager import start_new_kernel
# Node would make a shared output non-blocking, and Python would cut a long line
manager, client = start_new_kernel(kernel_name='${KERNEL}', startup_timeout=120, stdout=subprocess.DEVNULL)

def run(code, **options):
    heard = []
    reply = client.execute_interactive(code, timeout=60, output_hook=heard.append, **options)['content']
    inputs = [one['content'] for one in heard if one['msg_type'] == 'execute_input']
    # nbformat refuses an output that a notebook file must not have
    return {'reply': reply, 'inputs': inputs, 'outputs': [nbformat.v4.output_from_msg(one) for one in heard if one['msg_type'] not in ('status', 'execute_input')]}

try:
    print(json.dumps({
        'info': client.kernel_info(reply=True, timeout=60),
        'comms': client.comm_info(reply=True, timeout=60),
        'thrown': run('console.log("before");\\nthrow new RangeError("too far");'),
        'misspelt': run('nowhere'),
        'many': run('for (let i = 0; i < 3000; i++) console[i % 2 ? "log" : "error"](String(i));'),
        'silent': run('const hidden = 7; console.log(hidden); throw new Error("unseen")', silent=True),
        'uncounted': run('hidden', store_history=False),
        'counted': run('hidden + 1'),
        'history': client.history(hist_access_type='tail', n=1, reply=True, timeout=60),
        'shutdown': client.shutdown(restart=True, reply=True, timeout=60),
        'exitStatus': manager.provisioner.process.wait(60),
    }, default=str))
finally:
    client.stop_channels()
    manager.shutdown_kernel(now=True)
`;

type Fields = Record<string, unknown>;
let session: { exitStatus: number } & Record<
  'info' | 'comms' | 'history' | 'shutdown',
  { msg_type: string; content: Fields }
> &
  Record<
    'thrown' | 'misspelt' | 'many' | 'silent' | 'uncounted' | 'counted',
    { reply: Fields; inputs: Fields[]; outputs: Fields[] }
  >;

beforeAll(async () => {
  const env = await installLocalKernel();
  session = JSON.parse((await execa(await findJupyterPython(), ['-c', SESSION], { env })).stdout);
});

test('thousands of messages all arrive, in order', () => {
  assert.deepEqual(
    session.many.outputs.map(({ text }) => text),
    Array.from({ length: 3000 }, (_, i) => `${i}\n`),
  );
});

test('a failed cell has its error once among its outputs, and in its reply', () => {
  const traceback = ['RangeError: too far', 'at: throw new RangeError("too far");'];
  const error = { ename: 'RangeError', evalue: 'too far', traceback };
  assert.deepEqual(session.thrown.outputs, [
    { output_type: 'stream', name: 'stdout', text: 'before\n' },
    { output_type: 'error', ...error },
  ]);
  assert.deepEqual(session.thrown.reply, { status: 'error', execution_count: 1, ...error });
});

test('so has a cell that does not compile', () => {
  const evalue = "1:1 - Cannot find name 'nowhere'.";
  assert.deepEqual(session.misspelt.outputs, [
    { output_type: 'error', ename: 'Error', evalue, traceback: [evalue] },
  ]);
});

test('each request gets the reply of its kind, with a status', () => {
  assert.equal(session.info.content['status'], 'ok');
  assert.equal(session.comms.msg_type, 'comm_info_reply');
  assert.deepEqual(session.comms.content, { status: 'ok', comms: {} });
  assert.deepEqual(session.shutdown.content, { status: 'ok', restart: true });
});

test('a silent request runs, shows nothing, and is not counted', () => {
  const { silent, uncounted, counted } = session;
  assert.deepEqual([silent.inputs, silent.outputs, silent.reply['status']], [[], [], 'error']);
  assert.equal(uncounted.outputs[0]?.['text'], '7\n');
  assert.deepEqual(
    [silent, uncounted, counted].map(({ reply }) => reply['execution_count']),
    [3, 3, 4],
  );
});

test('a cell is announced with its count, and is in the history', () => {
  assert.deepEqual(session.counted.inputs, [{ code: 'hidden + 1', execution_count: 4 }]);
  assert.deepEqual(session.history.content, { status: 'ok', history: [[0, 4, 'hidden + 1']] });
});

test('after a shutdown, the kernel ends by itself', () => {
  assert.equal(session.exitStatus, 0);
});
