import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { assertFailoversAgree, assertKeysAgree } from '../helpers/clusters/agreement.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { runInstalled } from '../helpers/installed.js';
import { replaceInFile } from '../helpers/replace-in.js';

const SCRIPTS = packagePath('test/helpers/machines/kubernetes');
const NODE_IP = '10.244.0.1';

test('the example for Kubernetes agrees with etcd’s log, and with etcdctl', async (t) => {
  t.skip(!existsSync('/sys/fs/cgroup/memory'), 'up.sh needs cgroup v1');
  const root = temporaryFolder(t);
  const [lab, folder] = [join(root, 'lab'), join(root, 'mine')];
  mkdirSync(folder);
  const { stdout: tarball } = await execa(
    'npm',
    ['pack', '--silent', '--ignore-scripts', '--pack-destination', root],
    { cwd: packagePath() },
  );
  await execa('npm', ['init', '-y'], { cwd: folder });
  const install = (...args: string[]) =>
    execa('npm', ['install', '--no-audit', '--no-fund', ...args], { cwd: folder });
  const toolkit = join(root, tarball.split('\n').at(-1)!);
  await install(toolkit);
  cpSync(join(folder, 'node_modules/dqlite-reliability/collect/examples/kubernetes'), folder, {
    recursive: true,
  });
  await install(toolkit);

  t.onTestFinished(async () => void (await execa('bash', [join(SCRIPTS, 'down.sh'), lab])));
  await execa('bash', [join(SCRIPTS, 'up.sh'), lab]);
  const inLab = (line: string) => execa(join(lab, 'in'), line.split(' '), { cwd: folder });
  await inLab('kubectl apply -f etcd.yml');
  await inLab('kubectl apply --dry-run=server -f job.yml');
  await inLab('kubectl rollout status statefulset/etcd --timeout=180s');

  const command = [join(lab, 'in'), join(folder, 'node_modules/.bin/dqlite-reliability')];
  const env = { NODE_IP, XDG_STATE_HOME: join(root, 'state'), GITHUB_STEP_SUMMARY: '' };
  // the keys must stay for etcdctl
  replaceInFile(join(folder, 'etcd-on-kubernetes.ts'), 'removeKeys:', '// removeKeys:');
  const args = 'failover etcd-on-kubernetes.ts --hit kind-failover --max-lost 0'.split(' ');
  const { stdout, all, exitCode } = await runInstalled({ folder, command, env }, ...args);
  console.log(stdout);
  for (const fault of ['pod deleted', 'pod frozen', 'rolling restart'])
    assert.match(stdout, new RegExp(`^${fault} .* 0 of [\\d,]+ +[\\d,]+ +3 `, 'm'), all);
  assert.equal(exitCode, 0, all);

  const out = join(folder, 'failover/etcd-on-kubernetes');
  const volumes = join(lab, 'state/volumes');
  const elections = readdirSync(volumes)
    .flatMap((pod) => readFileSync(join(volumes, pod, 'etcd.log'), 'utf8').split('\n'))
    .filter((line) => line.includes('became leader at term'))
    .map((line) => Date.parse(JSON.parse(line).ts));
  console.table(await assertFailoversAgree(out, elections, 9));
  const { stdout: listing } = await inLab(`etcdctl --endpoints ${NODE_IP}:30379 get fo --prefix`);
  const stored = new Map([...listing.matchAll(/^(fo\w+)\n(.*)/gm)].map(([, key, value]) => [key!, value!]));
  console.log(`etcdctl has all ${await assertKeysAgree(out, stored)} acknowledged writes`);
});
