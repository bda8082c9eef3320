import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { parse } from 'yaml';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import type { ClusterSpec } from '../../model/cluster.js';
import { saveComposeFile } from './by-hand.js';

const SPEC: ClusterSpec = {
  release: 'trixie',
  workload: 'registers',
  workers: 2,
  durationS: 5,
  driver: 'client',
};

const savedIn = (folder: string) =>
  parse(readFileSync(join(folder, 'trixie-3-nodes', 'docker-compose.yml'), 'utf8'));

test('each system and node count gets one file, with the settings of its first cluster', (context) => {
  const folder = temporaryFolder(context);
  saveComposeFile(folder, { ...SPEC, nodeSettings: { cpus: 0.5 } }, 'image');
  saveComposeFile(folder, SPEC, 'image');
  saveComposeFile(folder, { ...SPEC, nodeSettings: { count: 5 } }, 'image');
  saveComposeFile(folder, { ...SPEC, release: 'etcd' }, 'image');
  assert.deepEqual(readdirSync(folder).sort(), ['etcd-3-nodes', 'trixie-3-nodes', 'trixie-5-nodes']);
  const { cpu_quota, cpu_period } = savedIn(folder).services.raft1;
  assert.equal(cpu_quota / cpu_period, 0.5);
});

test('the file has no version, which Compose calls obsolete', (context) => {
  const folder = temporaryFolder(context);
  saveComposeFile(folder, SPEC, 'image');
  assert.deepEqual(Object.keys(savedIn(folder)), ['services', 'volumes', 'networks']);
});

test('the file has no port, no volume, no label of a campaign, and no node that runs the 2022 benchmark', (context) => {
  const folder = temporaryFolder(context);
  saveComposeFile(folder, { ...SPEC, workload: 'kvreadwrite', driver: 'raft2', volumeMB: 64 }, 'image');
  const { services, networks } = savedIn(folder);
  assert.deepEqual(services.raft2, {
    image: 'image',
    init: true,
    command: ['--db', '198.19.255.12:9001', '--join', '198.19.255.11:9001'],
    labels: { 'dqlite-reliability.node': 'raft2' },
    networks: { cluster: { ipv4_address: '198.19.255.12' } },
  });
  assert.deepEqual(networks.cluster.labels, {});
});
