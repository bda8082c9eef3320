import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { findJupyterPython } from '../../../test/helpers/jupyter/jupyter-client.js';
import { installLocalKernel, KERNEL } from './kernel-spec.js';

const START = `
import json, sys, time
from jupyter_client.manager import start_new_kernel
job = json.load(sys.stdin)
manager, client = start_new_kernel(kernel_name='${KERNEL}', startup_timeout=120)

def run(code, interrupt=False):
    printed = []
    def hear(message):
        printed.append(message['content'].get('text', ''))
        if interrupt and 'started' in printed[-1]:
            time.sleep(0.5)
            manager.interrupt_kernel()
    reply = client.execute_interactive(code, timeout=60, output_hook=hear)['content']
    return reply.get('evalue') or ''.join(printed).strip()
`;

async function session(lines: string, job: object) {
  const script = `${START}\ntry:\n${lines.replace(/^/gm, '    ')}\nfinally:\n    manager.shutdown_kernel(now=True)`;
  const env = { ...(await installLocalKernel()), NO_COLOR: '1' };
  const { stdout } = await execa(await findJupyterPython(), ['-c', script], {
    env,
    input: JSON.stringify(job),
  });
  return JSON.parse(stdout);
}

const SET_UP = `import { openDataset, say } from 'dqlite-reliability';
const data = await openDataset('data/shipped/2022');
const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));
const rounds = { ofCell: 0, inBackground: 0 };
const poll = async () => { while (true) { await sleep(10); rounds.ofCell++; } };
void (async () => { while (true) { await sleep(10); rounds.inBackground++; } })();`;

const ENDLESS = {
  'a loop after a query': 'await data.sql("select 1"); while (true) rounds.ofCell++;',
  'a loop that waits': 'while (true) { await sleep(10); rounds.ofCell++; }',
  'a loop that never lets a timer in': 'while (true) { await null; rounds.ofCell++; }',
  'a loop that retries':
    'while (true) try { await data.sql("select count(*) from range(1e12::bigint) where range % 7 = 1"); } catch { rounds.ofCell++; }',
  'a function of an earlier cell': 'await poll();',
  'a loop in a timer': 'await new Promise(() => setTimeout(() => { while (true) rounds.ofCell++; }, 10));',
  'an interval': 'await new Promise(() => setInterval(() => rounds.ofCell++, 10));',
  'an imported interval':
    'import { setInterval as every } from "node:timers"; every(() => rounds.ofCell++, 10); await sleep(1e5);',
  'for await': 'for await (const _ of require("node:timers/promises").setInterval(10)) rounds.ofCell++;',
};

const LOOK = `const before = { ...rounds };
await sleep(500);
const [{ one }] = await data.sql('select 1 as one');
console.log(rounds.ofCell - before.ofCell, rounds.inBackground > before.inBackground, one);`;

test('Interrupt stops all of a cell, and leaves variables, datasets and the tasks of earlier cells', async () => {
  const answers = await session(
    `run(job['setUp'])
started = 'console.log("started"); await sleep(100); '
print(json.dumps({name: [run(started + code, interrupt=True), run(job['look'])] for name, code in job['cells'].items()}))`,
    { setUp: SET_UP, cells: ENDLESS, look: LOOK },
  );
  const expected = Object.keys(ENDLESS).map((name) => [name, ['Interrupted', '0 true 1']]);
  assert.deepEqual(answers, Object.fromEntries(expected));
});

test('a listener of an interrupted cell still works, and so does a function in a thread', async () => {
  const cells = {
    serves: `const server = require('node:http').createServer(async (_: unknown, reply: any) => { await sleep(1); reply.end('served'); });
server.listen(0, '127.0.0.1'); console.log('started'); await sleep(1e5);`,
    asks: 'await (await fetch("http://127.0.0.1:" + server.address().port)).text()',
    inThread: `const { Worker } = require('node:worker_threads');
const double = async () => require('node:worker_threads').parentPort.postMessage(2 * (await 21));
await new Promise((done) => new Worker('(' + double + ')()', { eval: true }).on('message', done))`,
  };
  const lines = `run(job['setUp'])
run(job['serves'], interrupt=True)
print(json.dumps([run(job['asks']), run(job['inThread'])]))`;
  assert.deepEqual(await session(lines, { setUp: SET_UP, ...cells }), ['served', '42']);
});

test.for(['setTimeout(fail, 10)', 'void sleep(10).then(fail)'])(
  'an error of an earlier cell is printed, and the running cell goes on: %s',
  async (failLater) => {
    const earlier = `const fail = () => { throw new Error('old'); };
let proceed: (value?: unknown) => void;
void (async () => { await new Promise((done) => { proceed = done; }); ${failLater}; })();`;
    const later = `proceed(); await sleep(500); console.log('finished')`;
    const lines = `run(job['setUp'])\nrun(job['earlier'])\nprint(json.dumps(run(job['later'])))`;
    assert.equal(await session(lines, { setUp: SET_UP, earlier, later }), 'Error: old\nfinished');
  },
);

test('process.exit in a cell ends the kernel with that status', async () => {
  const lines = `client.execute('process.exit(3)')\nprint(manager.provisioner.process.wait(60))`;
  assert.equal(await session(lines, {}), 3);
});

test('Shift+Tab in a call shows its help, and Tab offers the notebook’s names first', async () => {
  const calls = [
    'plot(',
    'plot(writes, ',
    'plot(writes.slice(1), { mark: "bar", ',
    'plot(writes.slice(',
    'plot(writes',
  ];
  const { helps, names, options } = await session(
    `run("import { plot } from 'dqlite-reliability'; const writes = [{ ms: 1 }];")
help = lambda code: client.inspect(code, reply=True, timeout=60)['content']['data'].get('text/plain', '')
complete = lambda code: client.complete(code, reply=True, timeout=60)['content']['matches']
print(json.dumps({'helps': [help(code) for code in job['calls']], 'names': complete('plot('), 'options': complete('plot(writes, { x: { ')}))`,
    { calls },
  );
  const subjects = helps.map((help: string) => /\b(plot|slice|writes)\b/.exec(help)?.[1]);
  assert.deepEqual(subjects, ['plot', 'plot', 'plot', 'slice', 'writes']);
  assert.deepEqual(names.slice(0, 2), ['plot', 'writes']);
  assert.ok(names.includes('Math'));
  assert.ok(options.includes('field') && !options.includes('charAt'), options.join());
});
