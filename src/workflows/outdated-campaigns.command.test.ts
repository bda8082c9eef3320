import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test, vi } from 'vitest';
import { StartError } from '../../collect/capture/logs.js';
import * as capacity from '../../collect/runtimes/capacity.js';
import { RUNTIME_KINDS } from '../../collect/runtimes/index.js';
import { temporaryFolder, writeOutputFiles } from '../../test/helpers/data/made-up-runs.js';
import { assertTells } from '../../test/helpers/facts.js';
import { ScriptedRuntime } from '../../test/helpers/fakes/scripted-runtime.js';
import { runCli } from '../../test/helpers/run-cli.js';
import * as setup from '../setup/setup.js';

const NAME = `test-outdated-${process.pid}`;
const PLAN = 'out/campaign/campaign.json';
const SCENARIO = 'workload: registers\nworkers: 1\nclient: { rate: 10 }\ntrials: 1\n';

/** A stored campaign of the given format, on a machine that needs no set-up and starts no cluster. */
function storedCampaign(t: TestContext, format: number | undefined) {
  vi.spyOn(setup, 'setUp').mockResolvedValue([]);
  vi.spyOn(setup, 'setUpCampaign').mockResolvedValue();
  vi.spyOn(capacity, 'findCapacity').mockResolvedValue({ cpus: [0, 1], memoryBytes: undefined });
  const runtime = new ScriptedRuntime([new StartError('no node starts', new Map())]);
  const openRuntime = vi.spyOn(RUNTIME_KINDS.compose, 'open').mockReturnValue(runtime);
  const cwd = temporaryFolder(t);
  writeOutputFiles(cwd, {
    [PLAN]: JSON.stringify({ format, name: NAME, seed: 1, runtime: 'compose', runs: [] }),
    'out/campaign/captures/crash-t1/node.log': 'measured',
    'mine.yml': `${SCENARIO}fault: { kind: crash, target: leader, inject_at: 2 }\n`,
  });
  return { cwd, openRuntime, run: (line: string) => runCli(line.split(' '), { cwd }) };
}

test.for([
  ['collect --resume --out out/campaign', undefined, 'another --out'],
  ['collect --resume --out out/campaign', 4, 'another --out'],
  ['collect baseline --out out/campaign', 4, 'another --out'],
  [`collect baseline --name ${NAME} --after out/campaign --out more`, 4, 'leave out --after'],
  ['reproduce mine.yml --out out', 4, '--fresh'],
] as const)(
  '%s refuses a campaign of format %s before anything starts',
  async ([line, format, remedy], t) => {
    const { cwd, run, openRuntime } = storedCampaign(t, format);
    const filesBefore = readdirSync(cwd, { recursive: true });
    const { exitCode, stderr } = await run(line);
    assert.equal(exitCode, 1);
    assertTells(stderr, 'outdated measurement method', 'ingest', join('campaign', 'captures'), remedy);
    assert.equal(openRuntime.mock.calls.length, 0);
    assert.deepEqual(readdirSync(cwd, { recursive: true }), filesBefore);
  },
);

test('failover refuses a stopped campaign of an outdated format before anything starts', async (t) => {
  const { cwd, run, openRuntime } = storedCampaign(t, 4);
  const request = { systems: ['dqlite'], fingerprints: {}, faults: ['killed'], trials: 1, name: NAME };
  const record = { request, started_at: new Date().toISOString(), finished: false };
  writeFileSync(join(cwd, 'out/failover.json'), JSON.stringify(record));
  const { exitCode, stderr } = await run(`failover dqlite --faults crash --name ${NAME} --out out`);
  assert.notEqual(exitCode, 0);
  assertTells(stderr, 'outdated measurement method', 'ingest', 'another --out');
  assert.equal(openRuntime.mock.calls.length, 0);
});

test('reproduce --fresh moves an outdated campaign aside, and says where', async (t) => {
  const { cwd, run } = storedCampaign(t, 4);
  const { stderr } = await run('reproduce mine.yml --out out --fresh');
  const [date = ''] = readdirSync(join(cwd, 'out/dataset-earlier'));
  const movedTo = join('out/dataset-earlier', date);
  assertTells(stderr, `the earlier results are now in ${movedTo}`);
  assert.ok(existsSync(join(cwd, movedTo, 'campaign/captures/crash-t1/node.log')));
  assert.equal(JSON.parse(readFileSync(join(cwd, PLAN), 'utf8')).format, 5);
});
