import assert from 'node:assert/strict';
import { once } from 'node:events';
import { appendFileSync, existsSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type TestContext, test } from 'vitest';
import { UserError } from '../../src/common/errors.js';
import { COMPOSE_FILE, stackSource, writeStackFiles } from '../../test/helpers/fakes/made-up-stack.js';
import { describeStack, describeStacks, fingerprintOf } from './describe.js';

const PACKAGE = { 'node_modules/client/index.js': 'throw new Error("the package was run");' };

async function described(t: TestContext, source: string, files: Record<string, string> = {}) {
  const path = writeStackFiles(t, { 'mine.ts': source, ...PACKAGE, ...files });
  return (await describeStack(path('mine.ts'))).description;
}

async function refusal(work: Promise<unknown>): Promise<string> {
  const error = await work.catch((error: unknown) => error);
  assert.ok(error instanceof UserError, String(error));
  return error.message;
}

test('a stack needs only nodes and connect', async (t) => {
  assert.deepEqual(await described(t, stackSource()), {
    database: 'mine',
    label: 'mine',
    compose: [],
    profiles: [],
    nodes: ['db1', 'db2', 'db3'],
    proxies: [],
    data: null,
    promises: 'strict serializability',
    mayLoseWrites: false,
    recoversWithinS: 30,
    readyWithinS: 90,
    hasLeader: false,
    canHandOver: false,
  });
});

test('fields may be computed, and come from the user’s other files', async (t) => {
  const base = `export const base = (count: number) => ({
    nodes: Array.from({ length: count }, (_, i) => \`n\${i}\`), connect() {}, leader() {}, handOver() {} });`;
  const source = `import type { Stack } from 'dqlite-reliability';
    import { base } from './base.js';
    export default { ...base(2), name: process.env.HOME ?? 'Mine', compose: 'a.yml' } satisfies Stack;`;
  const { nodes, label, compose, hasLeader, canHandOver } = await described(t, source, { 'base.ts': base });
  assert.deepEqual(
    [nodes, label, compose, hasLeader, canHandOver],
    [['n0', 'n1'], 'Mine', ['a.yml'], true, true],
  );
});

const USES_OF_PACKAGES = {
  imports: `import a, { b } from 'client'; import * as all from 'client'; a.b.c(b(), all.c(), all.default.d());`,
  chains: `import { Pool } from 'client'; new Pool({ a: 1 }).on('error', () => {}).connect().then(() => {}).catch(() => {});`,
  classes: `import { Base } from 'client'; class Own extends Base { name = 'a'; own() { return this.inherited(); } } new Own().own();`,
  await: `import { open } from 'client'; const [rows] = await (await open()).query(); for await (const row of rows) row.id;`,
  'import()': `const { open } = await import('client'); open(); require('client').open();`,
  'import.meta': `import { readFileSync } from 'node:fs'; readFileSync(new URL('ca.pem', import.meta.url));`,
  timers: 'setInterval(() => {}, 1).unref(); await new Promise((done) => setTimeout(done, 600_000));',
  globals: 'console.log(Buffer.from(new TextEncoder().encode(`a`)).length + 1); process.exit(1);',
  'a rejection that nobody catches': `Promise.reject(new Error('lost'));`,
};
for (const [name, code] of Object.entries(USES_OF_PACKAGES)) {
  test(`the top of a stack’s file may use ${name}`, async (t) => {
    assert.equal((await described(t, `#!/usr/bin/env node\n${code}\n${stackSource()}`)).nodes.length, 3);
  });
}

test('a file may be in UTF-16, and import by an alias of tsconfig.json', async (t) => {
  const tsconfig = JSON.stringify({ compilerOptions: { paths: { '@own/*': ['./*'] } } });
  const path = writeStackFiles(t, { 'tsconfig.json': tsconfig, 'base.ts': stackSource() });
  writeFileSync(path('mine.ts'), `\ufeffexport { default } from '@own/base';\r\n`, 'utf16le');
  assert.equal((await describeStack(path('mine.ts'))).description.nodes.length, 3);
});

test('a stack may be an instance of a class', async (t) => {
  const source = `class Mine { pool = 1; nodes = ['a']; connect() {} leader() {} } export default new Mine();`;
  assert.equal((await described(t, source)).hasLeader, true);
});

test('the code of a stack reaches neither a server nor a file of the host', async (t) => {
  let connections = 0;
  const server = createServer((_, response) => response.end()).on('connection', () => connections++);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const written = writeStackFiles(t, {})('written');
  const source = `import { get } from 'node:http'; import { writeFileSync } from 'fs';
    writeFileSync('${written}', ''); get('${url}'); await fetch('${url}');`;
  await described(t, source + stackSource());
  assert.equal(connections, 0);
  assert.equal(existsSync(written), false);
});

const withLoad = (load: string) => `export default { nodes: ['db1'], load: { ${load} } };`;

test('a stack may name a load in place of connect', async (t) => {
  const { load } = await described(t, withLoad(`service: 'pgbench', file: '/results/log.*'`));
  assert.deepEqual(load, { service: 'pgbench', file: '/results/log.*', hasSetUp: false });
});

const ofCluster = (fields: string) =>
  `export default { cluster: 'staging', connect() {}, faults: { 'Pod deleted': { inject() {} } }, ${fields} };`;

test('a stack may name a cluster that its owner runs, with faults of its own', async (t) => {
  const { cluster, hasLeader } = await described(t, ofCluster('primary() {}'));
  const faults = [{ scenario: 'pod-deleted', label: 'Pod deleted', hasLift: false, hasConfirm: false }];
  assert.deepEqual(
    [cluster, hasLeader],
    [{ name: 'staging', hasPrimary: true, removesKeys: false, faults }, true],
  );
});

const MISTAKES: [source: string, message: RegExp][] = [
  // a Compose file must not lose its isolation by gaining a field
  [stackSource('faults: { gone: { inject() {} } }'), /faults: only for a cluster that you run yourself/],
  [stackSource('cluster: "staging"'), /faults: expected faults by their names/],
  [ofCluster('compose: "a.yml"'), /compose: only for a Compose file/],
  [ofCluster('faults: { gone: { injekt() {} } }'), /faults: expected .* Only inject is required/],
  [ofCluster('faults: { none: { inject() {} } }'), /the name "none" is reserved/],
  [ofCluster('leader() {}'), /leader: it asks each node/],
  [stackSource('survivors() {}, promises: "none"'), /promises: a stack with survivors only writes/],
  [stackSource('setup() {}'), /unknown field setup \(did you mean setUp\?\)/],
  ['export const stack = {};', /expected an object as its default export, but the file has none/],
  ['export default () => ({});', /default export, but received a function/],
  ['export default { nodes: ["a"] };', /connect: expected a function .*, received nothing/],
  [stackSource(`load: { service: 'k6', file: '/out' }`), /load: a stack has either connect or load/],
  [withLoad(`service: 'db1', file: '/out'`), /load: db1 is also a node/],
  [withLoad(`service: 'k6', file: 'out.csv'`), /load: expected .* The path is absolute.*"out.csv"/],
  [withLoad(`service: 'k6', file: '/*/out.csv'`), /load: expected .* only the name of a file in a folder/],
  [withLoad(`service: 'k6', files: '/out'`), /load: expected { service, file }/],
  [stackSource('nodes: "db1"'), /nodes: expected a list .*, received "db1"/],
  [stackSource('nodes: [{ host: "a" }]'), /nodes: expected a list/],
  [stackSource('nodes: ["a", "a"]'), /nodes: expected a list of different services/],
  [stackSource('nodes: ["a", "client"]'), /nodes: the name client is reserved/],
  [stackSource('proxies: ["db1"]'), /proxies: db1 is also one of the nodes/],
  [stackSource('promises: "linearizable"'), /promises: expected one of strict serializability/],
  [stackSource('data: "data"'), /data: expected the absolute path/],
  [stackSource('recoversWithinS: "30s"'), /recoversWithinS: expected a number of seconds/],
  [`import { hosts } from 'client'; ${stackSource('nodes: hosts()')}`, /nodes: .*Write the value out/],
  [stackSource('compose: import.meta.dirname + "/a.yml"'), /compose: .*Write the value out/],
  ['\nexport default { nodes: [ };', /mine\.ts, line 2: Unexpected "}"/],
  [`import './gone.js';`, /mine\.ts, line 1: Could not resolve "\.\/gone\.js"/],
  ['process.env.HOSTS.split(",");', /fails while it is loaded: TypeError.*\n.*without .* environment/],
  [
    `import { c } from 'client'; await new Promise((done) => c.once('ready', done));`,
    /never finishes loading/,
  ],
];
for (const [source, message] of MISTAKES) {
  test(`a mistake is named: ${message.source}`, async (t) => {
    assert.match(await refusal(described(t, source)), message);
  });
}

test('all missing packages are named in one command, with its folder', async (t) => {
  const source = `import 'absent/promise'; import '@scope/absent'; import 'client';`;
  const path = writeStackFiles(t, { 'package.json': '{}', 'db/mine.ts': source, ...PACKAGE });
  const message = await refusal(describeStack(path('db/mine.ts')));
  assert.ok(message.endsWith(`In ${path('')}, type: npm install @scope/absent absent`), message);
});

test('the command installs what package.json lists, or makes a package.json first', async (t) => {
  const listed = { 'package.json': '{ "dependencies": { "absent": "1.0.0" } }' };
  assert.match(await refusal(described(t, `import 'absent';`, listed)), /type: npm install$/);
  assert.match(await refusal(described(t, `import 'absent';`)), /type: npm init -y && npm install absent$/);
});

test('a folder, a Compose file or a wrong name leads to the stack’s file', async (t) => {
  const path = writeStackFiles(t, { 'mine.ts': stackSource(), 'compose.yml': COMPOSE_FILE });
  for (const [name, problem] of Object.entries({
    '': 'is a folder',
    'compose.yml': 'is a YAML file',
    'mien.ts': 'does not exist',
  }))
    assert.match(
      await refusal(describeStack(path(name))),
      new RegExp(`${problem}: .*Did you mean .*mine\\.ts`),
    );
});

test('stacks get names and labels that tell them from each other, and from built-in databases', async (t) => {
  const plain = ['etcd.ts', 'Mein Käse/stack.ts', 'a/redis.ts', 'b/redis.ts'];
  const files = {
    ...Object.fromEntries(plain.map((name) => [name, stackSource()])),
    'pg.ts': stackSource('name: "PostgreSQL"'),
  };
  const path = writeStackFiles(t, files);
  const stacks = await describeStacks(Object.keys(files).map(path), ['PostgreSQL']);
  const names = ['my-etcd', 'mein-kase', 'a-redis', 'b-redis'];
  assert.deepEqual(
    stacks.map(({ description }) => description.database),
    [...names, 'pg'],
  );
  assert.deepEqual(
    stacks.map(({ description }) => description.label),
    [...names, 'PostgreSQL (pg)'],
  );
  assert.match(await refusal(describeStacks(['pg.ts', 'pg.ts'].map(path))), /given twice/);
  assert.match(await refusal(describeStacks(['a_b.ts', 'a-b.ts'].map(path))), /would have the same name/);
});

test('the fingerprint changes with the sources and the Compose files, but not with the folder', async (t) => {
  const files = {
    'mine.ts': `import './base.js'; ${stackSource()}`,
    'base.ts': '',
    'compose.yml': COMPOSE_FILE,
  };
  const path = writeStackFiles(t, files);
  const stack = await describeStack(path('mine.ts'));
  const seen = new Set([await fingerprintOf(stack)]);
  appendFileSync(path('notes.txt'), 'a');
  seen
    .add(await fingerprintOf({ ...stack, path: writeStackFiles(t, files)('mine.ts') }))
    .add(await fingerprintOf(stack));
  assert.equal(seen.size, 1);
  for (const name of [...Object.keys(files), 'compose.override.yml']) {
    appendFileSync(path(name), '\n');
    seen.add(await fingerprintOf(stack));
  }
  assert.equal(seen.size, 5);
});
