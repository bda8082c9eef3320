import {
  countRuns,
  downtimeRange,
  rangeOfRuns,
  studyMean,
} from '../../../../test/helpers/data/committed-datasets.js';
import { UNAVAILABILITY_FAULTS } from '../../../vocabulary/faults.js';
import type { PageNumbers } from './fill.js';
import { SLOW_DISK_NUMBERS } from './readme.js';

export const HAS_COUNTED_ROWS = 'rows_found IS NOT NULL AND acknowledged_writes > 0';
const LOST_LEADER_DURING_WRITES = `workload = 'kvreadwrite' AND target_role = 'leader' AND fault IN (${UNAVAILABILITY_FAULTS.map((fault) => `'${fault}'`)})`;
const MICROK8S = "scenario = 'cut-off-long'";
const MICROK8S_WITH_SYSCTL = "scenario = 'silent-loss-leader-tcp-retries-client' AND campaign LIKE '%k8s%'";

export const NUMBERS_BY_DATASET: Readonly<Record<string, PageNumbers>> = {
  'shipped/study': {
    'leader-cores': () => cores('no-fault-w09', 'leader_cores'),
    'load-cores': () => cores('no-fault-w09', 'load_cores'),
    'follower-cores': () => cores('no-fault-w09', 'server_cores - leader_cores'),
    'write-cores': async () =>
      (await studyMean('no-fault-writes-w09', 'avg(leader_cores)', 'write')).toFixed(2),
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
  reference: {
    'leader-losses': () => countRuns('reference', `${HAS_COUNTED_ROWS} AND ${LOST_LEADER_DURING_WRITES}`),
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

async function cores(configuration: string, column: string): Promise<string> {
  return (await studyMean(configuration, `avg(${column})`)).toFixed(2);
}

async function pageFaults(configuration: string): Promise<number> {
  return Math.round(await studyMean(configuration, 'avg(major_faults)'));
}

function leaderLosses(scenario: string, where = 'true'): Promise<number> {
  return countRuns('leader-lost', `scenario = '${scenario}' AND (${where})`);
}
