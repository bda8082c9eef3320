import assert from 'node:assert/strict';
import { execa } from 'execa';
import { beforeAll, test } from 'vitest';
import { findJupyterPython } from '../../../test/helpers/jupyter/jupyter-client.js';
import { installLocalKernel, KERNEL } from './kernel-spec.js';

const SESSION = `
import json, nbformat
from jupyter_client.manager import start_new_kernel
manager, client = start_new_kernel(kernel_name='${KERNEL}', startup_timeout=120)

def run(code):
    heard = []
    reply = client.execute_interactive(code, timeout=60, output_hook=heard.append)['content']
    # nbformat refuses an output that a notebook file must not have
    return {'reply': reply, 'outputs': [nbformat.v4.output_from_msg(one) for one in heard if one['msg_type'] != 'status']}

try:
    print(json.dumps({
        'info': client.kernel_info(reply=True, timeout=60),
        'comms': client.comm_info(reply=True, timeout=60),
        'thrown': run('console.log("before");\\nthrow new RangeError("too far");'),
        'misspelt': run('nowhere'),
        'many': run('for (let i = 0; i < 3000; i++) console[i % 2 ? "log" : "error"](String(i));'),
        'shutdown': client.shutdown(restart=True, reply=True, timeout=60),
    }, default=str))
finally:
    client.stop_channels()
    manager.shutdown_kernel(now=True)
`;

type Fields = Record<string, unknown>;
let session: Record<'info' | 'comms' | 'shutdown', { msg_type: string; content: Fields }> &
  Record<'thrown' | 'misspelt' | 'many', { reply: Fields; outputs: Fields[] }>;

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
