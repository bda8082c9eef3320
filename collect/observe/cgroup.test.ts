import assert from 'node:assert/strict';
import { test } from 'vitest';
import { cgroupOf, cgroupUsage, networkUsage } from './cgroup.js';

/** Reads the usage of process 7 from these files, by their paths below /sys/fs/cgroup. */
function usageFrom(version: 1 | 2, membership: string, files: Record<string, string>, disk?: string) {
  const read = (path: string) =>
    path === '/proc/7/cgroup' ? membership : files[path.replace('/sys/fs/cgroup/', '')];
  return cgroupUsage(cgroupOf(7, read, version)!, read, version, disk);
}

const EXPECTED = {
  cpu_ns: 5_000_000n,
  cpu_throttled_ns: 2_000_000n,
  memory_bytes: 8192,
  memory_limit_bytes: null,
  major_faults: 3,
  memory_limit_hits: 4,
  oom_kills: 1,
  read_bytes: 100,
  written_bytes: 200,
};

test('cgroup v2 counts in µs', () => {
  const usage = usageFrom(2, '0::/node\n', {
    'node/cpu.stat': 'usage_usec 5000\nuser_usec 4000\nnr_throttled 9\nthrottled_usec 2000\n',
    'node/memory.current': '8192\n',
    'node/memory.max': 'max\n',
    'node/memory.stat': 'pgfault 70\npgmajfault 3\n',
    'node/memory.events': 'low 0\nhigh 0\nmax 4\noom 2\noom_kill 1\n',
    'node/io.stat': '8:0 rbytes=100 wbytes=200 rios=1 wios=2\n8:16 rbytes=10 wbytes=20 rios=1 wios=2\n',
  });
  assert.deepEqual(usage, EXPECTED);
});

test('cgroup v1 gives the same usage from a folder for each controller', () => {
  const usage = usageFrom(1, '4:memory:/m\n3:cpu,cpuacct:/c\n2:blkio:/b\n', {
    'cpuacct/c/cpuacct.usage': '5000000\n',
    'cpu/c/cpu.stat': 'nr_throttled 9\nthrottled_time 2000000\n',
    'memory/m/memory.usage_in_bytes': '8192\n',
    'memory/m/memory.limit_in_bytes': '9223372036854771712\n',
    'memory/m/memory.stat': 'pgmajfault 2\ntotal_pgmajfault 3\n',
    'memory/m/memory.failcnt': '4\n',
    'memory/m/memory.oom_control': 'oom_kill_disable 0\nunder_oom 0\noom_kill 1\n',
    'blkio/b/blkio.throttle.io_service_bytes':
      '8:0 Read 100\n8:0 Write 200\n8:16 Read 10\n8:16 Write 20\nTotal 330\n',
  });
  assert.deepEqual(usage, EXPECTED);
});

test.for(['Total 0\n', '8:0 Read 0\n8:0 Write 0\nTotal 0\n'])(
  'cgroup v1 has not counted the disk if it lists %j',
  (listing) => {
    const usage = usageFrom(1, '3:cpu,cpuacct:/c\n2:blkio:/b\n', {
      'cpuacct/c/cpuacct.usage': '5000000\n',
      'blkio/b/blkio.throttle.io_service_bytes': listing,
    });
    assert.deepEqual([usage?.read_bytes, usage?.written_bytes], [null, null]);
  },
);

/** A listing with these bytes read and written on each device. */
function diskUsage(version: 1 | 2, devices: Record<string, [number, number]>, disk?: string) {
  const lines = Object.entries(devices).map(([device, [read, written]]) =>
    version === 2
      ? `${device} rbytes=${read} wbytes=${written} rios=1 wios=2 dbytes=0 dios=0\n`
      : `${device} Read ${read}\n${device} Write ${written}\n${device} Total ${read + written}\n`,
  );
  const files = {
    'n/cpu.stat': 'usage_usec 1\n',
    'n/io.stat': lines.join(''),
    'cpuacct/n/cpuacct.usage': '1\n',
    'blkio/n/blkio.throttle.io_service_bytes': lines.join(''),
  };
  const usage = usageFrom(version, '3:cpu,cpuacct,blkio:/n\n0::/n\n', files, disk);
  return [usage?.read_bytes, usage?.written_bytes];
}

test.for<[string, Record<string, [number, number]>, string | undefined]>([
  ['LVM on an encrypted disk', { '8:0': [30, 100], '253:0': [30, 100], '253:1': [30, 100] }, '253:1'],
  ['a mirror', { '8:0': [30, 104], '8:16': [0, 104], '9:0': [30, 100] }, '9:0'],
  ['a loop device, beside swapping', { '7:1': [30, 100], '7:10': [1, 1], '254:0': [900, 900] }, '7:1'],
  ['Btrfs on an encrypted disk', { '259:0': [30, 100], '253:0': [30, 100] }, undefined],
])('bytes count once on %s', ([, devices, disk]) => {
  for (const version of [1, 2] as const) assert.deepEqual(diskUsage(version, devices, disk), [30, 100]);
});

test('cgroup v1 counts reads before the first write', () => {
  assert.deepEqual(diskUsage(1, { '8:0': [30, 0] }, '8:0'), [30, 0]);
});

test('cgroup v1 has not counted a disk if it has only counted another', () => {
  assert.deepEqual(diskUsage(1, { '8:0': [30, 100] }, '7:1'), [null, null]);
});

test('a cgroup that is gone has no usage', () => {
  for (const version of [1, 2] as const) assert.equal(usageFrom(version, '0::/node\n', {}), undefined);
});

test('a process that is exiting has no cgroup, although cgroup v1 lists it in that of the whole machine', () => {
  const membership = '6:freezer:/\n4:memory:/\n0::/docker/0123\n';
  assert.equal(
    cgroupOf(7, () => membership, 1),
    undefined,
  );
});

test('the traffic of a node leaves out the loopback device', () => {
  const listing =
    '    lo: 900 9 0 0 0 0 0 0 900 9 0 0 0 0 0 0\n  eth0: 100 1 0 0 0 0 0 0 200 2 0 0 0 0 0 0\n';
  assert.deepEqual(
    networkUsage(7, () => listing),
    { received_bytes: 100, sent_bytes: 200 },
  );
});
