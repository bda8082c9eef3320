// No test of this file measures a time, so they run side by side.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'vitest';
import { withDataset } from '../../src/open/dataset.js';
import { ownCluster, until } from '../helpers/clusters/own-cluster.js';
import { assertTells } from '../helpers/facts.js';

const ONCE = 'failover db.ts --hit staging --trials 1 --rate 20 --no-report';
const STOPPED = `removeKeys, faults: { stopped: { inject: async () => stop(), lift: async () => start(), confirm: async () => isDown() } }`;

describe.concurrent('a cluster that its owner runs', () => {
  // this test waits for two minutes, so it starts first
  test('gets no second fault if it has not recovered, and a tunnel that has ended is suspected', async (t) => {
    const inject = `async () => stop('connect ECONNREFUSED 127.0.0.1:5432')`;
    const { run, calls } = ownCluster(
      t,
      `readyWithinS: 15, faults: { broken: { inject: ${inject}, confirm: async () => isDown() } }`,
    );
    const { all, stdout, exitCode } = await run('failover db.ts --hit staging --rate 20 --no-report');
    assert.match(stdout, /^broken +not recovered/m, all);
    assertTells(stdout, 'port-forward', 'Stopped at', 'not ready');
    assert.deepEqual([exitCode, calls()], [1, ['inject']]);
  });

  test('is only touched if its name is typed', async (t) => {
    const { run, read, keys } = ownCluster(t, STOPPED);
    const untold = await run('failover db.ts');
    assertTells(untold.all, 'real cluster staging', 'stopped, 3 times', 'your rights', '--hit staging');
    const wrong = await run('failover db.ts --hit production');
    assertTells(wrong.all, 'expected staging', 'received production');
    const collect = await run('collect --stack db.ts --out out');
    assertTells(collect.all, 'db.ts', 'failover');
    const dry = await run('failover db.ts --hit staging --dry-run');
    assertTells(dry.all, 'real cluster staging', 'stopped, 3 times');
    assert.deepEqual([untold.exitCode, wrong.exitCode, collect.exitCode, dry.exitCode], [1, 1, 1, 0]);
    assert.deepEqual([read('calls'), keys()], [undefined, []]);
  });

  test('passes no gate with a fault that hits nothing', async (t) => {
    const faults = `missed: { inject: async () => {} }, denied: { inject: async () => {}, confirm: async () => false }`;
    const { run } = ownCluster(t, `faults: { ${faults} }`);
    const { stdout, exitCode, all } = await run(`${ONCE} --max-disruption 15s --max-lost 0`);
    assert.match(stdout, /^missed \(as stated, no effect seen\) +no outage/m, all);
    assert.match(stdout, /^denied +not measured/m);
    assertTells(stdout, 'denied', 'confirm() returned false');
    assertTells(stdout, 'missed', 'its fault was not confirmed', 'confirm()');
    assert.equal(exitCode, 1);
  });

  test('loses writes that the keys of an earlier run do not hide, and keeps all other keys', async (t) => {
    // each trial forgets every second key that it has written, so the second trial would find those of the first
    const inject = `async () => {
      const old = new Set(readFileSync('old', 'utf8').split('\\n'));
      const prefixOf = (key) => key.replace(/k\\d+$/, '');
      const gone = keys().filter((key) => !old.has(prefixOf(key)) && /k\\d*[02468]$/.test(key));
      writeFileSync('old', keys().map(prefixOf).join('\\n'));
      gone.forEach(remove);
      appendFileSync('gone', gone.length + ' ');
    }`;
    const cluster = ownCluster(t, `faults: { forgets: { inject: ${inject}, confirm: async () => true } }`);
    for (const key of ['k0', 'trial1a']) writeFileSync(join(cluster.folder, 'keys', key), 'mine');
    writeFileSync(join(cluster.folder, 'old'), ''); // the prefix of the owner's key
    const { all, exitCode } = await cluster.run(
      'failover db.ts --hit staging --trials 2 --rate 20 --no-report',
    );
    const rows = await withDataset(join(cluster.folder, 'failover/db/dataset'), (data) =>
      data.query<{ lost: number }>('SELECT lost_writes::INTEGER AS lost FROM impact ORDER BY run_id'),
    );
    const gone = cluster.read('gone')!.trim().split(' ').map(Number);
    assert.ok(gone.length === 2 && gone.every((count) => count > 2), all);
    assert.deepEqual(
      rows.map(({ lost }) => lost),
      gone,
    );
    assert.deepEqual([cluster.read('keys/k0'), cluster.read('keys/trial1a'), exitCode], ['mine', 'mine', 1]);
    assertTells(all, 'stay in staging', 'removeKeys');
  });

  for (const signal of ['SIGINT', 'SIGTERM', 'SIGKILL'] as const)
    test(`gets its fault lifted and its keys removed after ${signal}`, async (t) => {
      const { run, read, keys, calls, journal } = ownCluster(t, STOPPED);
      const command = run(ONCE);
      await until(() => read('down'));
      command.kill(signal);
      await command;
      await until(() => !journal());
      assert.deepEqual([read('down'), keys(), calls().slice(0, 2)], [undefined, [], ['inject', 'lift']]);
    });

  test('gets its fault lifted by the next command, if all processes were killed', async (t) => {
    const { run, read, keys, calls, journal } = ownCluster(t, STOPPED);
    const command = run(ONCE);
    await until(() => read('down'));
    const { process: watcher, prefixes } = journal();
    command.kill('SIGSTOP');
    process.kill(Number.parseInt(watcher, 10), 'SIGKILL');
    command.kill('SIGKILL');
    await command;
    assert.deepEqual(calls(), ['inject']);

    const resumed = await run('collect --resume --out failover/db/campaign');
    assertTells(resumed.all, '--hit staging');
    assert.deepEqual(calls(), ['inject']);

    const next = run(ONCE);
    await until(() => calls().length > 2);
    next.kill('SIGINT');
    assertTells((await next).all, 'stopped', prefixes[0]);
    assert.deepEqual(
      [calls().slice(0, 3), read('down'), keys()],
      [['inject', 'lift', 'inject'], undefined, []],
    );
  });

  test('gets no second fault while the first cannot be lifted', async (t) => {
    const lift = `async () => { if (!existsSync('allowed')) throw new Error('forbidden'); start(); }`;
    const { folder, run, read, calls } = ownCluster(
      t,
      `faults: { stopped: { inject: async () => stop(), lift: ${lift} } }`,
    );
    const command = run(ONCE);
    await until(() => read('down'));
    command.kill('SIGINT');
    assertTells((await command).all, 'NOT LIFTED', 'stopped', 'staging', 'forbidden', 'staging.json');
    const next = await run(ONCE);
    assertTells(next.all, 'NOT LIFTED', 'forbidden');
    assert.deepEqual([next.exitCode, calls(), existsSync(join(folder, 'down'))], [1, ['inject'], true]);
  });

  test('keeps the values of the environment out of messages and files, and stops at an inject that throws', async (t) => {
    const inject = `async () => {
      note('inject');
      console.log('logging in with ' + process.env.DB_LOGIN);
      (await import('node:child_process')).execSync('echo ' + process.env.DB_LOGIN + ' >&2; exit 1', { stdio: 'inherit' });
    }`;
    const { folder, env, run, calls } = ownCluster(
      t,
      `version: async () => '1.0 ' + process.env.DB_LOGIN, faults: { typo: { inject: ${inject} } }`,
    );
    env['DB_LOGIN'] = 'correct-horse-7';
    const { all, exitCode } = await run('failover db.ts --hit staging --rate 20');
    assertTells(all, 'inject(', 'Command failed: echo [redacted]');
    assert.deepEqual([exitCode, calls()], [1, ['inject']]);
    rmSync(join(folder, 'keys'), { recursive: true });
    const texts = readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'latin1'));
    assert.ok(texts.some((text) => text.includes('logging in with [redacted]')));
    assert.doesNotMatch([all, ...texts].join('\n'), /correct-horse/);
  });
});
