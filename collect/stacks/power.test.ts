import assert from 'node:assert/strict';
import { utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { assertTells } from '../../test/helpers/facts.js';
import type { Containers } from '../containers/containers.js';
import type { Engine } from '../docker/api.js';
import type { Disks } from '../model/disks.js';
import { type Node, nodeNamed } from '../model/node.js';
import { parseConfig } from './compose/config.js';
import type { Copy } from './compose/copy.js';
import type { StackCompose } from './compose/read.js';
import { planPower, stackPower } from './power.js';

const [BEFORE, SYNCED, AFTER] = [new Date('2026-01-01'), new Date('2026-01-02'), new Date('2026-01-03')];
/** `os.ModeSocket` in Go. */
const SOCKET = 1 << 24;

interface Container {
  hasEnded?: true;
  mounts?: object[];
  tmpfs?: Record<string, string>;
  imageVolumes?: Record<string, object>;
  /** What it has changed in its own layer. With `status`, Docker answers a question about the path with that error. */
  changes?: Record<string, { isOfImage?: true; mode?: number; mtime?: Date; status?: number }>;
}

/** Answers as Docker does. A container and its image have the name of their service. */
function engineOf(containers: Record<string, Container>): Engine {
  const containerAt = (url: string) => containers[url.split('/')[2] ?? ''] ?? assert.fail(`404: ${url}`);
  return {
    async call(_: string, url: string) {
      const { hasEnded, mounts = [], tmpfs, imageVolumes = null, changes } = containerAt(url);
      if (url.startsWith('/images')) return { Config: { Volumes: imageVolumes } };
      if (url.endsWith('/json'))
        return { State: { Running: !hasEnded }, Mounts: mounts, HostConfig: { Tmpfs: tmpfs } };
      if (!changes) return null;
      return Object.entries(changes).map(([Path, { isOfImage }]) => ({ Path, Kind: isOfImage ? 0 : 1 }));
    },
    async stream(_: string, url: string) {
      const path = decodeURIComponent(url.replace(/.*path=/, ''));
      const { status, mode = 0o644, mtime = AFTER } = containerAt(url).changes?.[path] ?? {};
      if (status) throw Object.assign(new Error(`status ${status}`), { status });
      const headers = { 'x-docker-container-path-stat': btoa(JSON.stringify({ mode, mtime })) };
      return { resume: () => ({ headers }) };
    },
  } as unknown as Engine;
}

const DISKS = {} as Disks;
const ON_DISK = { Type: 'volume', Name: 'disk0', Destination: '/data' };

/** Returns the power of a stack whose only node is `db`. */
function powerOf(
  all: Record<string, Container>,
  copy: object = { loopDisks: { names: ['disk0'], disks: DISKS } },
) {
  const engine = engineOf(all);
  const containers = {
    inspect: ({ name }: Node) => engine.call('GET', `/containers/${name}/json`),
    of: ({ name }: Node) => ({ machine: { engine }, id: name }),
  } as unknown as Containers;
  const others = Object.keys(all).filter((name) => name !== 'db');
  return stackPower({ disks: [] }, copy as Copy, containers, {
    nodes: [nodeNamed('db')],
    others: others.map(nodeNamed),
  });
}

const survivorOf = async (all: Record<string, Container>) =>
  (await powerOf(all)).findSurvivor?.(SYNCED.getTime());

test('a running service gets a disk for each volume of its image, and for the outermost folders that it has written', async () => {
  const imageVolumes = { '/store': {} };
  const changes = {
    '/data/a': {},
    '/data/wal': { isOfImage: true },
    '/data/wal/1': {},
    '/data2/b': {},
    '/top': {},
  } as const;
  const containers = {
    db: { imageVolumes, changes },
    backup: { imageVolumes },
    proxy: {},
    init: { changes, hasEnded: true },
  } as const;
  const services = { db: {}, backup: { volumes_from: ['db'] }, proxy: {}, init: {}, unstarted: {} };
  const names = Object.keys(containers);
  const compose = {
    config: parseConfig(JSON.stringify({ services })),
    imageIds: new Map(names.map((name) => [name, name])),
    stack: { description: { nodes: ['db'] } },
  } as unknown as StackCompose;
  const copy = { services: new Map(names.map((id) => [id, { id }])) } as unknown as Copy;
  const { config } = await planPower(compose, copy, engineOf(containers));
  assert.deepEqual(
    Object.entries(config.services).flatMap(([name, { volumes = [] }]) =>
      volumes.map(({ target }) => `${name}:${target}`),
    ),
    ['db:/store', 'db:/data', 'db:/data2'],
  );
});

test('the services that lose their power are those that run on one of the disks', async () => {
  const elsewhere = { ...ON_DISK, Name: 'results' };
  const { disks, services } = await powerOf({
    sentinel: { mounts: [elsewhere, ON_DISK] },
    init: { mounts: [ON_DISK], hasEnded: true },
    bench: { mounts: [elsewhere] },
  });
  assert.deepEqual([disks, services], [[DISKS], [nodeNamed('sentinel')]]);
});

test('a stack without volumes has no disk to cut', async () => {
  for (const copy of [{}, { loopDisks: { names: [], disks: DISKS } }])
    assert.deepEqual((await powerOf({}, copy)).disks, []);
});

test('a file that was written since the sync, and is on no disk, has survived', async () => {
  const changes = { '/state/old': { mtime: BEFORE }, '/state/new': { mtime: SYNCED }, '/state/newer': {} };
  assertTells(await survivorOf({ db: { changes } }), 'db', '/state/new');
  assertTells(
    await survivorOf({ db: {}, sentinel: { mounts: [ON_DISK], changes } }),
    'sentinel',
    '/state/new',
  );
});

test('sockets, files that are gone, and files on a disk or in memory have not', async () => {
  const changes = {
    '/tmp/db.sock': { mode: SOCKET },
    '/tmp/sort': { status: 404 },
    '/data/wal': {},
    '/cache/a': {},
  };
  assert.equal(await survivorOf({ db: { changes, mounts: [ON_DISK], tmpfs: { '/cache': '' } } }), undefined);
  await assert.rejects(survivorOf({ db: { changes: { '/state/a': { status: 500 } } } }), /status 500/);
});

test('a mounted file has survived if its service can write it, and it has changed since the sync', async (t) => {
  const folder = temporaryFolder(t);
  const file = join(folder, 'db.conf');
  writeFileSync(file, '');
  const mount = { Type: 'bind', RW: true, Source: file, Destination: '/etc/db.conf' };
  const survivorWith = (other = {}) => survivorOf({ db: { mounts: [{ ...mount, ...other }] } });
  for (const path of [file, folder]) utimesSync(path, SYNCED, SYNCED);
  assertTells(await survivorWith(), 'db', '/etc/db.conf');
  for (const other of [
    { RW: false },
    { Type: 'volume' },
    { Source: folder },
    { Source: join(folder, 'gone') },
  ])
    assert.equal(await survivorWith(other), undefined);
  utimesSync(file, BEFORE, BEFORE);
  assert.equal(await survivorWith(), undefined);
});
