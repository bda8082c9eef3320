import assert from 'node:assert/strict';
import { type TestContext, test, vi } from 'vitest';
import { StartError } from '../../../collect/capture/logs.js';
import { RUNTIME_KINDS } from '../../../collect/runtimes/index.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { ScriptedRuntime } from '../../../test/helpers/fakes/scripted-runtime.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import { RUNTIMES } from '../../vocabulary/runtimes.js';

/** The machine needs no setup, and each run ends at once. */
function failoverWithoutIptables(context: TestContext, faults: string) {
  const runtime = new ScriptedRuntime([new StartError('no node starts', new Map())]);
  runtime.whyUnavailable = async (capability) => (capability === 'network' ? 'no iptables' : undefined);
  const compose: { purpose: string | null } = RUNTIMES.compose;
  vi.spyOn(compose, 'purpose', 'get').mockReturnValue(null);
  vi.spyOn(RUNTIME_KINDS.compose, 'open').mockReturnValue(runtime);
  const args = ['failover', 'etcd', '--faults', faults, '--name', `test-injectable-${process.pid}`];
  return runCli(args, { cwd: temporaryFolder(context) });
}

test('failover runs the faults that the machine can inject, and says why others are missing', async (context) => {
  const { stdout, stderr } = await failoverWithoutIptables(context, 'crash,network-cut');
  assert.match(stderr, /1 run made.*\n.*killed/);
  assert.match(stdout, /Left out, .*\n.*cut-off.*no iptables/);
});

test('failover is refused if the machine can inject none of its faults', async (context) => {
  const { exitCode, stderr } = await failoverWithoutIptables(context, 'network-cut');
  assert.notEqual(exitCode, 0);
  assert.match(stderr, /cannot inject any of the faults:\n.*no iptables/);
});
