import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { writeFiles } from '../../test/helpers/data/logs.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { openDatasetOfLoads } from '../../test/helpers/data/open-client.js';
import { packagePath } from '../common/paths.js';
import { openingOf } from '../format/findings/opening.js';
import { ingest } from '../ingest/ingest.js';
import { withDataset } from '../open/dataset.js';
import { pageFromData } from '../pages/readme/dataset-page.js';
import { packedPage } from '../pages/readme/packed-page.js';
import { subset } from '../sharing/rewrite/subset.js';
import { runsWhere } from '../sharing/rewrite/where.js';

const opening = async (folder: string) => (await withDataset(folder, (data) => openingOf(data))).text;

const HEADER = 'fault,role,throughput';

/** Three trials around a throughput. */
const trials = (columns: string, throughput: number, spread = 1, rest = '') =>
  [-spread, 0, spread].map((offset) => `${columns},${throughput + offset}${rest}`).join('\n');
const BASELINE = trials('none,', 100);

test.for([
  [
    'each role has its worst fault',
    `${HEADER}\n${BASELINE}\n${trials('cpu-limit,leader', 88)}\n${trials('memory-limit,leader', 5, 0)}\n${trials('cpu-limit,follower', 99)}`,
    'The worst fault on the leader (memory limit) leaves 5.0% of the throughput. No fault on a follower lowers throughput by more than 10%.',
  ],
  [
    'each other system is given with its own worst fault',
    `system,${HEADER}\nBeta,none,,200\nBeta,flood,leader,50\nAlpha,none,,100\nAlpha,flood,leader,99\nAlpha,drought,leader,40\nGamma,none,,100\nGamma,flood,leader,90`,
    'The worst fault on the leader (flood) leaves 25% of the throughput in Beta (one trial), against 40% in Alpha (drought) and 90% in Gamma.',
  ],
  [
    'systems are not compared at different settings',
    `system,payload,${HEADER}\nA,1,none,,100\nA,1,flood,leader,90\nA,9,none,,100\nA,9,flood,leader,20\nB,1,none,,100\nB,1,flood,leader,95`,
    'A fault on the leader (flood, payload=9) leaves 20% of the throughput in A (one trial).',
  ],
  [
    'a confidence interval that includes 100% is named',
    `${HEADER}\n${trials('none,', 100, 0)}\n${trials('flood,leader', 80, 20)}`,
    // 80 ± 4.303 × 20 / √3
    'A fault on the leader (flood) leaves 80% of the throughput (inconclusive: the 95% confidence interval is 30 to 130%).',
  ],
  [
    'a ratio within that of the control is no finding',
    `${HEADER}\n${BASELINE}\n${trials('healthy-control,', 125)}\n${trials('flood,follower', 80)}`,
    'No fault on a follower lowers throughput by more than the control differs from the baseline.',
  ],
  [
    'a control that is twice as fast does not hide a loss of nine tenths',
    `${HEADER}\nnone,,100\nhealthy-control,,200\nflood,follower,10`,
    'A fault on a follower (flood) leaves 10% of the throughput (one trial).',
  ],
  [
    'a ratio to a baseline that fails is no finding',
    `${HEADER},failed_per_s\nnone,,20,80\nflood,leader,10,10`,
    '80% of the requests failed without a fault; 1 other configuration also had failures. A fault on the leader (flood) leaves 50% of the throughput, but that is unreliable, because 80% of the baseline’s requests failed.',
  ],
  [
    'beside a baseline that fails, a rise in latency is not hidden by an unharmed throughput',
    `${HEADER},failed_per_s,mean_ms\nnone,,90,10,10\nflood,leader,90,0,3000`,
    '10% of the requests failed without a fault. A fault on the leader (flood) makes the mean latency 300× as long, but that is unreliable, because 10% of the baseline’s requests failed.',
  ],
  [
    'dropped requests of unknown type are a fraction of all requests',
    'kind,throughput,failed_per_s\nread,60,0\nwrite,30,0\nrequest,0,10',
    '10% of the requests failed.',
  ],
  [
    'latency stands in for throughput that did not fall',
    `${HEADER},p99_ms\nnone,,100,10\nflood,follower,100,30`,
    'A fault on a follower (flood) makes the p99 latency 3.0× as long (one trial).',
  ],
  [
    'a far larger loss of latency is stated too',
    `${HEADER},p95_ms\nnone,,100,10\nflood,leader,50,20\ndrought,leader,99,900`,
    'The worst fault on the leader (flood) leaves 50% of the throughput (one trial); another (drought) makes the p95 latency 90× as long (one trial).',
  ],
  [
    'a large but noisy rise in latency is stated with its doubt',
    `${HEADER},p99_ms\nnone,,100,10\nnone,,100,10\nflood,leader,85,200\nflood,leader,85,800`,
    // 50 ± 12.706 × 30
    'A fault on the leader (flood) leaves 85% of the throughput, and makes the p99 latency 50× as long (inconclusive: the 95% confidence interval is 0 to 431×).',
  ],
  [
    'failed requests come before slowdowns',
    `${HEADER},failed_per_s\nnone,,100,2\nflood,leader,50,150`,
    '75% of the requests failed under a fault on the leader (flood), against 2% without the fault; 1 other configuration also had failures. A fault on the leader (flood) leaves 50% of the throughput (one trial).',
  ],
  [
    'failed runs come first, and a fourth finding is named',
    `${HEADER},failed_per_s\nnone,,100,0\nflood,leader,50,50\nflood,follower,80,0\ndrought,leader,crashed,\ndrought,leader,crashed,`,
    '2 of 5 runs failed: both under a fault on the leader (drought). 50% of the requests failed under a fault on the leader (flood). A fault on the leader (flood) leaves 50% of the throughput (one trial). A fault on the leader (drought) has no ratio to a baseline. Also found: a slowdown on a follower (80%).',
  ],
  [
    'without faults, the peak is named with its load',
    'workers,throughput\n1,30\n8,60\n8,140',
    'Without a fault (8 workers), throughput reaches 100 requests/s (mean of 2 trials).',
  ],
  [
    'the longest stated time is a finding, whichever its measure',
    'fault,role,outage_s,failover_s\ncrash,leader,,30\ncrash,follower,1.1,',
    'A fault on the leader (crash) causes the longest failover time: 30 s (one run, as stated).',
  ],
  [
    'stated trials that did not recover come before the mean of the others',
    'fault,role,outage_s\ncrash,leader,4\ncrash,leader,6\ncrash,leader,inf',
    '1 of 3 runs ended before recovery under a fault on the leader (crash). Among the trials that recovered, a fault on the leader (crash) causes an outage of 5 s (mean of 2 trials, as stated).',
  ],
  [
    'the larger slowdown comes first, and a peer has its failed runs',
    `system,${HEADER}\nA,none,,100\nA,flood,leader,80\nA,flood,follower,5\nB,none,,100\nB,flood,follower,95\nB,flood,follower,crashed`,
    '1 of 6 runs failed: 1 of the 2 in B under a fault on a follower (flood). A fault on a follower (flood) leaves 5.0% of the throughput in A (one trial), against 95% (1 of 2 runs failed) in B. A fault on the leader (flood) leaves 80% of the throughput in A (one trial).',
  ],
  [
    'the configuration with the largest fraction of failed runs is named',
    `${HEADER}\nflood,leader,50\nflood,leader,crashed\ndrought,leader,crashed`,
    '2 of 3 runs failed, including the one under a fault on the leader (drought).',
  ],
  [
    'a fault without a baseline is not called harmless',
    `system,${HEADER}\nA,none,,100\nA,flood,follower,99\nB,flood,follower,2`,
    'A fault on a follower (flood) in B has no baseline. Among the usable ratios, no fault on a follower lowers throughput by more than 10%.',
  ],
  [
    'a few long outages are not hidden by their median',
    `system,fault,outage_s\n${Array.from({ length: 20 }, (_, i) => `A,crash,${i < 5 ? 100 : 0}\nB,crash,2`).join('\n')}`,
    'A fault (crash) causes the longest outage: 25 s in A (mean of 20 trials, median 0 s, as stated), against 2 s in B.',
  ],
  [
    'a system that did not always recover is no peer, nor is a failover time',
    'system,fault,outage_s,failover_s\nA,crash,9,\nB,crash,1,\nB,crash,inf,\nC,crash,,2',
    '1 of 4 runs ended before recovery: 1 of the 2 in B under a fault (crash). Among the trials that recovered, a fault (crash) causes the longest outage: 9 s in A (one run, as stated).',
  ],
  [
    'of many systems, the best is named',
    'system,fault,outage_s\nA,crash,3\nB,crash,9\nC,crash,1\nD,crash,4\nE,crash,5',
    'A fault (crash) causes the longest outage: 9 s in B (one run, as stated), against 1 s in C, the best of the other systems.',
  ],
  [
    'every gap of a time series counts',
    `time_s,ops_per_sec\n${[90, 90, 0, 90, 90, 0, 0, 90, 90, 90].map((rate, i) => `${i},${rate}`).join('\n')}`,
    'The total outage is 3 s in 2 outages (longest 2 s, one run, in steps of 1 s).',
  ],
] as const)('%s', async ([, table, expected], context) => {
  const folder = writeFiles(context, { 'runs.csv': `${table}\n` });
  await ingest({ paths: [join(folder, 'runs.csv')], out: join(folder, 'data') });
  assert.equal(await opening(join(folder, 'data')), expected);
});

test('time series are ranked by the sum of their gaps, and one that ends at zero did not recover', async (context) => {
  const out = join(temporaryFolder(context), 'data');
  const query = `select database, range as time_s, 100 * served[range + 1]::integer as throughput_per_s
    from range(10), (values ('A', '1010101011'), ('B', '1111111000'), ('C', '1110001111')) runs(database, served)`;
  await ingest({ paths: [], query, out, finalZeros: 'outage' });
  assert.match(
    await opening(out),
    /^1 of 3 runs ended before recovery: the one in B.* 4 s in 4 outages in A/,
  );
});

test.for([
  [
    "'crash' as fault, role as target_role, 10 as inject_at_s",
    "('leader', 2), ('follower', 15)",
    /^A fault on a follower \(crash\) causes the longest outage: 15 s/,
  ],
  [
    "role as database, 'pause' as fault, 'leader' as target_role, down as severity, 10 as inject_at_s",
    "('A', 3), ('B', 15)",
    /^A fault on the leader \(freeze, 15\) causes the longest outage: 15 s in B \(one run\), against 3\.0 s in A \(freeze, 3\)\.$/,
  ],
  [
    "'crash' as fault, role as target_role, 10 as inject_at_s",
    "('follower', 0)",
    /^No outage over 1 s under a fault on a follower \(crash\)/,
  ],
  ["'none' as fault", "('', 6)", /^15% of the requests failed\. The outage is 6\.0 s/],
] as const)(
  'the longest outage of any log is a finding: %s',
  async ([columns, outages, expected], context) => {
    const out = join(temporaryFolder(context), 'data');
    const query = `select ${columns}, range / 50 as sent_s, 5 as latency_ms, if(sent_s >= 10 and sent_s < 10 + down, 'error', 'ok') as outcome
    from range(2000), (values ${outages}) outages(role, down)`;
    await ingest({ paths: [], query, out });
    assert.match(await opening(out), expected);
  },
);

test('in an open loop, requests that wait until the fault is lifted count as not served', async (context) => {
  const out = join(temporaryFolder(context), 'data');
  // by chance, the runs with a fault are offered a fifth fewer requests
  const query = `select fault, role as target_role, 'open' as arrivals, if(fault = 'none', null, 10) as inject_at_s,
      if(fault = 'none', null, 20) as lift_at_s, range / 50 as due_s, 'ok' as outcome,
      if(role = 'leader' and due_s between 10 and 20 and range % 2 = 0, 1000 * (20.5 - due_s), 5) as latency_ms
    from range(2000), (values ('none', null), ('flood', 'leader'), ('flood', 'follower')) runs(fault, role)
    where fault = 'none' or range % 10 > 1`;
  await ingest({ paths: [], query, out });
  const text = await opening(out);
  assert.match(text, /the leader \(flood\) leaves 50% of the offered requests served/);
  assert.match(text, /No fault on a follower lowers throughput/);
});

test('inconsistent data comes before all else, after what the authors wrote', async () => {
  const { summary = '', text } = await withDataset(packagePath('data/known-bugs'), (data) => openingOf(data));
  assert.ok(text.startsWith(`${summary} 15 of 45 runs returned inconsistent data`.trim()), text);
});

test('a run without recovery says how deep its outage was', async (context) => {
  const out = join(temporaryFolder(context), 'data');
  const query = `select range / 50 as sent_s, 5 as latency_ms, if(sent_s >= 10 and range % 4 = 0, 'error', 'ok') as outcome from range(2000)`;
  await ingest({ paths: [], query, out, fault: 'crash', role: 'leader', injectAt: 10 });
  assert.match(
    await opening(out),
    /^One run ended before recovery .*; a quarter of the requests were late or failed for ≥ 29 s\./,
  );
});

test('a series without a baseline is compared with the time before its fault', async (context) => {
  const out = join(temporaryFolder(context), 'data');
  const query = 'select range as time_s, if(range < 10, 1000, 5) as throughput_per_s from range(30)';
  await ingest({ paths: [], query, out, fault: 'crash', role: 'leader', injectAt: 10 });
  assert.match(
    await opening(out),
    /^Throughput falls from 1,000\/s to 5\/s for the last 20 s under .*\(crash\)\./,
  );
});

test('a disk delay under which no flush happened shows nothing', async (context) => {
  const load = { durationS: 5, arrivals: 'closed' } as const;
  const run = {
    scenario: 'slow',
    fault: 'disk-delay',
    target_role: 'leader',
    fault_confirmed: false,
  } as const;
  const data = await openDatasetOfLoads(context, {
    calm: { ...load, perS: 100 },
    slow: { ...load, perS: 60, run },
  });
  assert.equal(
    (await openingOf(data)).text,
    'The fault on the leader (disk delay) shows nothing, because the node never flushed its disk.',
  );
});

test('runs are counted exactly', async (context) => {
  const rows = [HEADER, ...Array(1510).fill('none,,100'), ...Array(2).fill('flood,leader,crashed')];
  const folder = writeFiles(context, { 'runs.csv': rows.join('\n') });
  await ingest({ paths: [join(folder, 'runs.csv')], out: join(folder, 'data') });
  assert.match(await opening(join(folder, 'data')), /^2 of 1,512 runs failed/);
});

test('a replaced leader and a gain on a shared machine are noted', async (context) => {
  assert.match(await opening(packagePath('data/shipped/severity')), /The leader was replaced in etcd/);
  const [disks, out] = [packagePath('data/shipped/disks'), join(temporaryFolder(context), 'data')];
  const matching = await runsWhere(disks, "fault = 'none' OR (fault = 'disk-delay' AND severity = 100)");
  await subset(disks, out, { matching });
  assert.match(await opening(out), /104% .* A gain may be an artefact/);
});

test('a finding that has no room for its sentence keeps its target', async () => {
  const text = await opening(packagePath('data/shipped/disks'));
  assert.match(text, /Also found: a slowdown on several nodes \(15\.5%\)/);
});

test('a lost write is never left out', async (context) => {
  const out = join(temporaryFolder(context), 'data');
  const query = `select range / 50 as sent_s, 5 as latency_ms, if(sent_s >= 10 and sent_s < 12, 'error', 'ok') as outcome,
    range = 1999 as final, if(final, 'read', 'write') as kind, range % 1999 as key, if(final, null, range) as value from range(2000)`;
  await ingest({ paths: [], query, out, fault: 'crash', role: 'leader', injectAt: 10 });
  assert.match(await opening(out), /One run ended with ≥ 1 write lost .* outage of 2\.0 s/);
});

test('a new page starts with its answer, also in a package', async (context) => {
  const folder = writeFiles(context, {
    'runs.csv': 'fault,role,throughput\nnone,,100\ncpu-limit,leader,40\ncpu-limit,follower,80\n',
  });
  const out = join(folder, 'data');
  await ingest({ paths: [join(folder, 'runs.csv')], out });
  const answer = /<!-- \/title -->\n\n<!-- answer -->\n.* leader .* leaves 40% .* follower .* leaves 80% /;
  assert.match((await pageFromData(out)).after, answer);
  assert.match(await withDataset(out, (opened) => packedPage(opened, new Map())), answer);
});
