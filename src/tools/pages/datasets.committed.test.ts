import assert from 'node:assert/strict';
import { afterAll, test } from 'vitest';
import { isZeroLevel } from '../../results/derived/baseline.js';
import { claims } from '../../results/performance/claims.js';
import { measuredSummaries } from '../../results/performance/summaries.js';
import { UNAVAILABILITY_FAULTS } from '../../vocabulary/faults.js';
import {
  closeCommitted,
  countRuns,
  countRunsReadingNewLeader,
  downtimeRange,
  IS_CONFIRMED_AND_CHECKED,
  medianWriteMs,
  openCommitted,
  rangeOf,
  ratesDuringFault,
  recoveryRange,
  studyMean,
} from '../testing/committed-datasets.js';
import { passagesOf, QUOTED, testNumbersOnPage } from '../testing/pages.js';
import { COMMITTED_DATASETS } from './committed-datasets.js';

// Compares the numbers in the text of dataset pages with the data, or with the plan of the runs.

afterAll(closeCommitted);

const lost = (scenario: string, where = 'true') =>
  countRuns('leader-lost', `scenario = '${scenario}' AND (${where})`);
const library = (release: string) => downtimeRange('library', `campaign = 'library-${release}'`, 1);
const writes = (name: string, fault: string, severity: number) =>
  ratesDuringFault(
    name,
    `kind = 'write' AND target_role = 'leader' AND fault = '${fault}' AND severity = ${severity}`,
  );

const cores = async (name: string, column: string) => (await studyMean(name, `avg(${column})`)).toFixed(2);
const pageFaults = async (name: string) =>
  Math.round(await studyMean(name, 'avg(major_faults)')).toLocaleString('en-US');

/** The expected numbers, by dataset and by a text that occurs in only one paragraph or list item of its page. */
const NUMBERS: Readonly<Record<string, Parameters<typeof testNumbersOnPage>[2]>> = {
  'shipped/study': {
    '**Without a fault': async () => [
      await cores('no-fault-w09', 'leader_cores'),
      await cores('no-fault-w09', 'load_cores'),
    ],
    '**CPU hogs': () =>
      Promise.all([1, 2, 3].map((hogs) => cores(`slow-cpu-leader-${hogs}hogs`, 'leader_cores'))),
    "**The leader's memory": async () => [
      `${Math.round((await studyMean('no-fault-w09', 'avg(memory_bytes)')) / 2 ** 20)} MB`,
      await pageFaults('memory-leader-75pct'),
      await pageFaults('memory-leader-50pct'),
    ],
    '**Reads do not need': async () => [await cores('no-fault-w09', 'server_cores - leader_cores')],
  },
  'leader-lost': {
    'six ways': async () => [
      '20 s',
      await lost('frozen', 'first_write_s IS NULL OR first_write_s > 20'),
      await lost('frozen'),
    ],
    'handed over': async () => [
      '0.3 s',
      await lost('handed-over', 'first_write_s < 0.3'),
      await lost('handed-over'),
      await lost('handed-over', 'unknown_writes > 0'),
    ],
    'a cluster of its own': async () => [await lost('removed-node-returns')],
    'The offered load': async () => [
      await rangeOf('leader-lost', 'offered_per_s', '(SELECT run_id FROM runs)', "campaign <> 'capacity'"),
      QUOTED,
    ],
  },
  library: {
    'It is the library': async () => [
      await library('bookworm'),
      await library('trixie'),
      await library('sid'),
    ],
  },
  faults: {
    'Writes are serialized': async () => {
      const [late, slow] = [
        await writes('faults', 'network-delay', 10),
        await writes('faults', 'disk-slow', 5),
      ];
      const took = await medianWriteMs(
        'faults',
        "target_role = 'leader' AND fault = 'network-delay' AND severity = 10",
      );
      return ['10 ms', `${Math.round(took)} ms`, late.served, '5 ms', slow.served, slow.offered];
    },
    '**Longer delays': async () => {
      const took = Math.round(
        await medianWriteMs(
          'faults',
          "target_role = 'leader' AND fault = 'network-delay' AND severity = 100",
        ),
      );
      return [
        '100 ms',
        `${took} ms`,
        Math.round(1000 / took),
        '100 ms',
        (await writes('faults', 'disk-slow', 100)).served,
      ];
    },
    'A stall is not a slow disk': async () => {
      const p90 = (where: string) =>
        rangeOf(
          'faults',
          'since_sent_ns / 1e6',
          'latencies',
          `kind = 'read' AND share = 0.9 AND target_role = 'leader' AND ${where}`,
        );
      const throttled = await p90("fault = 'disk-throttle' AND latencies.part IN ('before', 'during')");
      const stalled = await p90("fault = 'disk-slow' AND severity = 100 AND latencies.part = 'during'");
      return ['100 ms', 90, `${stalled} ms`, `${throttled} ms`];
    },
  },
  sweeps: {
    'already hurts': async () => [
      '1 %',
      (await writes('sweeps', 'network-loss', 1)).served,
      (await writes('sweeps', 'network-loss', 10)).served,
      '10 %',
    ],
    'even a mild fault': async () => {
      const all =
        "kind = 'write' AND target_role = 'leader' AND (fault = 'network-delay' AND severity = 5 OR fault = 'network-loss' AND severity = 5 OR fault = 'cpu-limit' AND severity = 0.05)";
      return [
        (await ratesDuringFault('sweeps', all)).offered,
        (await writes('sweeps', 'network-delay', 5)).served,
        '5 ms',
        (await writes('sweeps', 'network-loss', 5)).served,
        '5 %',
        (await writes('sweeps', 'cpu-limit', 0.05)).served,
        '0.05 CPU',
        '1 s',
      ];
    },
  },
  releases: {
    'Without any fault a read': async () => [await readTook('sid'), await readTook('trixie')],
    'one way only': QUOTED,
    'the kernel killed': async () => [
      '24 MB',
      await countRuns(
        'releases',
        "fault = 'memory-limit' AND run_id IN (SELECT run_id FROM evidence WHERE metric = 'memory_kills')",
      ),
    ],
  },
  verdicts: {
    'no such table”, although': async () => [
      await countRuns('verdicts', `${IS_CONFIRMED_AND_CHECKED} AND consistency <> 'valid'`),
      (await countRuns('verdicts', IS_CONFIRMED_AND_CHECKED)).toLocaleString('en-US'),
    ],
    'No acknowledged write': async () => [await countRunsReadingNewLeader()],
  },
  reference: {
    'claims of 2022 hold': async () => {
      const all = await claims(await openCommitted('reference'));
      const lost = UNAVAILABILITY_FAULTS.map((fault) => `'${fault}'`);
      const told = `workload = 'kvreadwrite' AND target_role = 'leader' AND fault IN (${lost})`;
      const counted = 'rows_found IS NOT NULL AND acknowledged_writes > 0';
      assert.equal(await countRuns('reference', `${counted} AND rows_found < acknowledged_writes`), 0);
      return [
        all.filter(({ verdict }) => verdict === 'holds').length,
        all.length,
        await countRuns('reference', `${counted} AND ${told}`),
      ];
    },
  },
  'partial-failures': {
    'chain with the leader at its end': async () => {
      const chain = "scenario = 'partition-chained-leader'";
      return [
        await countRuns('partial-failures', `${chain} AND back_s > lift_s`),
        await countRuns('partial-failures', chain),
      ];
    },
    '**Under more writes': async () => [
      await recoveryRange(
        'partial-failures',
        'without_service_s',
        "scenario = 'disk-full-leader-busy' AND new_leader_s IS NOT NULL",
      ),
      QUOTED,
    ],
  },
  settings: {
    'With short ones': async () => {
      const short = await downtimeRange('settings', "campaign = 'leader-lost-short-timeouts'", 1);
      return [short.split(' to ')[1]!];
    },
  },
  'silent-loss': {
    'no connection is reset': async () => [
      await downtimeRange('silent-loss', "scenario = 'silent-loss-leader-long'"),
      await downtimeRange('silent-loss', "scenario = 'cut-off-long'"),
    ],
    'on all hosts': async () => {
      const sysctl = "scenario = 'silent-loss-leader-tcp-retries-client' AND campaign LIKE '%k8s%'";
      return [
        5,
        await downtimeRange('silent-loss', sysctl),
        await countRuns('silent-loss', `${sysctl} AND first_write_s < lift_s`),
        await countRuns('silent-loss', sysctl),
      ];
    },
    'With MicroK8s’s settings, on sid': QUOTED,
    'keep-alive': async () => {
      const first = (await downtimeRange('silent-loss', "scenario = 'cut-off-long'")).split(' ')[0];
      return [QUOTED, QUOTED, QUOTED, QUOTED, QUOTED, `${first} s`, QUOTED];
    },
  },
  'slow-follower': { 'Hardly: all writes': QUOTED },
};

/** The median time of a read before the fault. */
async function readTook(release: string): Promise<string> {
  const [row] = await (await openCommitted('releases')).query<{ ms: number }>(
    `SELECT median(since_sent_ns) / 1e6 AS ms FROM latencies JOIN runs USING (run_id)
     WHERE latencies.part = 'before' AND kind = 'read' AND share = 0.5 AND repeated IS NOT TRUE AND debian_release = '${release}'`,
  );
  return `${row!.ms.toFixed(2)} ms`;
}

/** Returns all numbers in the plans of the runs: severities, lengths, rates and settings. */
async function planned(name: string): Promise<Set<number>> {
  const rows = await (await openCommitted(name)).query(
    `SELECT DISTINCT severity, inject_at_s, lift_at_s, lift_at_s - inject_at_s AS for_s, duration_s, duration_s - lift_at_s AS rest_s,
       workers, faults, client_settings, node_settings FROM runs`,
  );
  return new Set(
    JSON.stringify(rows)
      .match(/\d+(?:\.\d+)?/g)
      ?.map(Number),
  );
}

for (const name of COMMITTED_DATASETS) {
  const page = `data/${name}/README.md`;
  testNumbersOnPage(page, passagesOf(page), NUMBERS[name] ?? {}, () => planned(name));
}

test('what a slow follower costs writes', async () => {
  const all = await measuredSummaries(await openCommitted('slow-follower'));
  const writes = all.filter(({ kind, baseline }) => kind === 'write' && baseline);
  const delays = writes.filter(({ fault }) => fault === 'network-delay');
  const [injector, ...stalls] = writes.filter(({ fault }) => fault === 'disk-slow');
  assert.deepEqual([delays.length, stalls.length, isZeroLevel(injector!)], [4, 3, true]);
  for (const { ratios } of writes) assert.ok(Math.abs(ratios.throughput_per_s!.value - 1) < 0.03);
  for (const { ratios } of delays) {
    assert.ok(Math.abs(ratios.p50_ms!.value - 1) < 0.03);
    assert.ok(ratios.p99_ms!.low! < 1 && ratios.p99_ms!.high! > 1 && ratios.p99_ms!.high! < 1.5);
  }
  for (const { ratios } of stalls) {
    assert.ok(Math.abs(ratios.p50_ms!.value - 1.5) < 0.06);
    assert.ok(ratios.p50_ms!.value < injector!.ratios.p50_ms!.value);
  }
  assert.equal((await ratesDuringFault('slow-follower', "kind = 'write'")).minShareInTime, 1);
});

test('where a delay also hit loopback, three voters of dqlite served a client outside them', async () => {
  const delayed = "regexp_matches(fault, 'network-(delay|jitter)($|\\+)')";
  const plain =
    "database = 'dqlite' AND driver_role = 'client' AND runtime = 'compose' AND node_settings IS NULL";
  let count = 0;
  const sparingLoopback = ['shipped/severity', 'shipped/three-systems'];
  for (const name of COMMITTED_DATASETS.filter((name) => !sparingLoopback.includes(name))) {
    count += await countRuns(name, delayed);
    assert.equal(await countRuns(name, `${delayed} AND (${plain}) IS NOT TRUE`), 0, name);
  }
  assert.ok(count > 0);
});
