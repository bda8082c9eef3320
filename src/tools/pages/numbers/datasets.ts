import {
  countRuns,
  countRunsReadingNewLeader,
  downtimeRange,
  IS_CONFIRMED_AND_CHECKED,
  medianWriteMs,
  queryNumber,
  rangeOf,
  rangeOfRuns,
  ratesDuringFault,
  recoveryRange,
  studyMean,
} from '../../../../test/helpers/data/committed-datasets.js';
import { UNAVAILABILITY_FAULTS } from '../../../vocabulary/faults.js';
import type { PageNumbers } from './fill.js';
import { SLOW_DISK_NUMBERS } from './readme.js';

export const HAS_COUNTED_ROWS = 'rows_found IS NOT NULL AND acknowledged_writes > 0';
const LOST_LEADER_DURING_WRITES = `workload = 'kvreadwrite' AND target_role = 'leader' AND fault IN (${UNAVAILABILITY_FAULTS.map((fault) => `'${fault}'`)})`;
const CHAIN = "scenario = 'partition-chained-leader'";
const MICROK8S = "scenario = 'cut-off-long'";
const MICROK8S_WITH_SYSCTL = "scenario = 'silent-loss-leader-tcp-retries-client' AND campaign LIKE '%k8s%'";
const MILD_FAULTS = [onLeader('network-delay', 5), onLeader('network-loss', 5), onLeader('cpu-limit', 0.05)];

export const NUMBERS_BY_DATASET: Readonly<Record<string, PageNumbers>> = {
  'shipped/study': {
    'leader-cores': () => cores('no-fault-w09', 'leader_cores'),
    'load-cores': () => cores('no-fault-w09', 'load_cores'),
    'follower-cores': () => cores('no-fault-w09', 'server_cores - leader_cores'),
    'cores-1-hog': () => cores('slow-cpu-leader-1hogs', 'leader_cores'),
    'cores-2-hogs': () => cores('slow-cpu-leader-2hogs', 'leader_cores'),
    'cores-3-hogs': () => cores('slow-cpu-leader-3hogs', 'leader_cores'),
    memory: async () => `${Math.round((await studyMean('no-fault-w09', 'avg(memory_bytes)')) / 2 ** 20)} MB`,
    'page-faults-mild': () => pageFaults('memory-leader-75pct'),
    'page-faults-tight': () => pageFaults('memory-leader-50pct'),
  },
  'shipped/disks': SLOW_DISK_NUMBERS,
  'leader-lost': {
    'handover-fast': () => leaderLosses('handed-over', 'first_write_s < 0.3'),
    'handover-runs': () => leaderLosses('handed-over'),
    'handover-in-doubt': () => leaderLosses('handed-over', 'unknown_writes > 0'),
    'removed-runs': () => leaderLosses('removed-node-returns'),
    offered: () => rangeOfRuns('leader-lost', 'offered_per_s', "campaign <> 'capacity'"),
  },
  library: {
    bookworm: () => downtimeRange('library', "campaign = 'library-bookworm'", 1),
    trixie: () => downtimeRange('library', "campaign = 'library-trixie'", 1),
    sid: () => downtimeRange('library', "campaign = 'library-sid'", 1),
  },
  faults: {
    offered: () => offeredWrites('faults', onLeader('disk-slow', 5)),
    'delay-10-latency': async () => `${await delayedWriteMs(10)} ms`,
    'delay-10-rate': () => writeRate('faults', 'network-delay', 10),
    'delay-100-latency': async () => `${await delayedWriteMs(100)} ms`,
    'delay-100-rate': async () => Math.round(1000 / (await delayedWriteMs(100))),
    'stall-5-rate': () => writeRate('faults', 'disk-slow', 5),
    'stall-100-rate': () => writeRate('faults', 'disk-slow', 100),
    'stall-read-p90': () => readP90("fault = 'disk-slow' AND severity = 100 AND latencies.part = 'during'"),
    'throttle-read-p90': () => readP90("fault = 'disk-throttle' AND latencies.part IN ('before', 'during')"),
  },
  sweeps: {
    offered: () => offeredWrites('sweeps', MILD_FAULTS.join(' OR ')),
    'delay-5-rate': () => writeRate('sweeps', 'network-delay', 5),
    'cpu-limit-rate': () => writeRate('sweeps', 'cpu-limit', 0.05),
    'loss-1-rate': () => writeRate('sweeps', 'network-loss', 1),
    'loss-5-rate': () => writeRate('sweeps', 'network-loss', 5),
    'loss-10-rate': () => writeRate('sweeps', 'network-loss', 10),
  },
  releases: {
    'sid-read': () => medianReadBeforeFault('sid'),
    'trixie-read': () => medianReadBeforeFault('trixie'),
    'memory-kills': () =>
      countRuns(
        'releases',
        "fault = 'memory-limit' AND run_id IN (SELECT run_id FROM evidence WHERE metric = 'memory_kills')",
      ),
  },
  verdicts: {
    invalid: () => countRuns('verdicts', `${IS_CONFIRMED_AND_CHECKED} AND consistency <> 'valid'`),
    checked: () => countRuns('verdicts', IS_CONFIRMED_AND_CHECKED),
    'read-new-leader': countRunsReadingNewLeader,
  },
  reference: {
    'leader-losses': () => countRuns('reference', `${HAS_COUNTED_ROWS} AND ${LOST_LEADER_DURING_WRITES}`),
  },
  'partial-failures': {
    'chain-lost': () => countRuns('partial-failures', `${CHAIN} AND back_s > lift_s`),
    'chain-runs': () => countRuns('partial-failures', CHAIN),
    'disk-full-gap': () =>
      recoveryRange(
        'partial-failures',
        'without_service_s',
        "scenario = 'disk-full-leader-busy' AND new_leader_s IS NOT NULL",
      ),
  },
  settings: {
    'longest-downtime': async () =>
      upperEnd(await downtimeRange('settings', "campaign = 'leader-lost-short-timeouts'", 1)),
  },
  'silent-loss': {
    'no-deadline': () => downtimeRange('silent-loss', "scenario = 'silent-loss-leader-long'"),
    microk8s: () => downtimeRange('silent-loss', MICROK8S),
    outlier: async () => lowerEnd(await downtimeRange('silent-loss', MICROK8S)),
    sysctl: () => downtimeRange('silent-loss', MICROK8S_WITH_SYSCTL),
    'sysctl-helped': () => countRuns('silent-loss', `${MICROK8S_WITH_SYSCTL} AND first_write_s < lift_s`),
    'sysctl-runs': () => countRuns('silent-loss', MICROK8S_WITH_SYSCTL),
  },
};

function lowerEnd(range: string): string {
  return range.replace(/ to \S+/, '');
}

function upperEnd(range: string): string {
  return range.replace(/\S+ to /, '');
}

async function cores(configuration: string, column: string): Promise<string> {
  return (await studyMean(configuration, `avg(${column})`)).toFixed(2);
}

async function pageFaults(configuration: string): Promise<number> {
  return Math.round(await studyMean(configuration, 'avg(major_faults)'));
}

function leaderLosses(scenario: string, where = 'true'): Promise<number> {
  return countRuns('leader-lost', `scenario = '${scenario}' AND (${where})`);
}

function onLeader(fault: string, severity: number): string {
  return `target_role = 'leader' AND fault = '${fault}' AND severity = ${severity}`;
}

async function offeredWrites(dataset: string, where: string): Promise<string> {
  return (await ratesDuringFault(dataset, `kind = 'write' AND (${where})`)).offered;
}

async function writeRate(dataset: string, fault: string, severity: number): Promise<string> {
  return (await ratesDuringFault(dataset, `kind = 'write' AND ${onLeader(fault, severity)}`)).served;
}

async function delayedWriteMs(delayMs: number): Promise<number> {
  return Math.round(await medianWriteMs('faults', onLeader('network-delay', delayMs)));
}

async function readP90(where: string): Promise<string> {
  const p90 = `kind = 'read' AND share = 0.9 AND target_role = 'leader' AND ${where}`;
  return `${await rangeOf('faults', 'since_sent_ns / 1e6', 'latencies', p90)} ms`;
}

async function medianReadBeforeFault(release: string): Promise<string> {
  const ms = await queryNumber(
    'releases',
    `SELECT median(since_sent_ns) / 1e6 FROM latencies JOIN runs USING (run_id)
     WHERE latencies.part = 'before' AND kind = 'read' AND share = 0.5 AND repeated IS NOT TRUE AND debian_release = '${release}'`,
  );
  return `${ms.toFixed(2)} ms`;
}
