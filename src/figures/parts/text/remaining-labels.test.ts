import assert from 'node:assert/strict';
import { test } from 'vitest';
import { relabeller } from './remaining-labels.js';

const SYSTEMS = [
  { database: 'etcd' },
  { database: 'etcd-keepalive', database_label: 'etcd, short keepalive' },
  { database: 'postgres-sync' },
  { database: 'galera', database_label: 'MariaDB Galera' },
  { database: 'A', database_label: 'A' },
];

test.for([
  [{ etcd: 'S' }, 'etcd 3.5.16-4 and etcd, short keepalive', 'S and S, short keepalive'],
  [{ etcd: 'Our etcd' }, 'Our etcd is etcd.', 'Our etcd is Our etcd.'],
  [{ 'etcd 3.4.23': 'Old' }, 'etcd 3.4.23 and etcd 3.5.16', 'Old and etcd 3.5.16'],
  [{ 'postgres-sync': 'S' }, 'PostgreSQL 17.12 (synchronous, Debian trixie) ran.', 'S ran.'],
  [{ 'PostgreSQL 17.12 (synchronous)': 'S' }, 'PostgreSQL 17.12 (synchronous, Debian trixie) ran.', 'S ran.'],
  [{ 'MariaDB Galera': 'S' }, 'MariaDB Galera (11.8.9-MariaDB from Debian) ran.', 'S ran.'],
  [
    { 'memory-limit': 'RAM cap', Crash: 'Kill' },
    'Memory limit, 50 MB; Crash of the leader',
    'RAM cap, 50 MB; Kill of the leader',
  ],
  [{ A: 'Ours' }, 'System: A on machine A. A tail ends.', 'System: Ours on machine A. A tail ends.'],
  [{ Reads: 'Gets' }, 'Reads are fast.', 'Reads are fast.'],
] as const)('%j turns “%s” into “%s”', ([labels, text, expected]) => {
  assert.equal(relabeller({ labels }, SYSTEMS)(text), expected);
});
