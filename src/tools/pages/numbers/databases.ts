import { queryNumber, rangeOf, rangeOfRuns } from '../../../../test/helpers/data/committed-datasets.js';
import type { PageNumbers } from './fill.js';

const FAILOVER = 'shipped/failover';
const LOST_PRIMARY = "database LIKE 'postgres%' AND scenario NOT IN ('handed-over', 'server-killed')";
const HAD_ETCD_LEADER = 'store_leader = target_node';
export const LOST_WITH_ETCD_LEADER = `${LOST_PRIMARY} AND ${HAD_ETCD_LEADER}`;
export const LOST_WITHOUT_ETCD_LEADER = `${LOST_PRIMARY} AND NOT ${HAD_ETCD_LEADER}`;

export const DATABASES_NUMBERS: PageNumbers = {
  'postgres-crash': () => postgresCrash(`NOT ${HAD_ETCD_LEADER}`),
  'postgres-and-etcd-crash': () => postgresCrash(HAD_ETCD_LEADER),
  'power-cut-at': () => powerCut('inject_at_s'),
  'power-cut-for': () => powerCut('lift_at_s - inject_at_s'),
  'etcd-in-doubt': () => inDoubt('etcd'),
  'dqlite-in-doubt': () => inDoubt('dqlite'),
  'failover-with-etcd': () => failover(LOST_WITH_ETCD_LEADER),
  'failover-without-etcd': () => failover(LOST_WITHOUT_ETCD_LEADER),
  'cpu-limit': () => planned('cpu-starved', 'severity'),
  'disk-limit': () => planned('slow-disk', 'severity / 1000'),
  'disk-limit-for': async () => `${await planned('slow-disk', 'lift_at_s - inject_at_s')} s`,
  'etcd-postgres-disk': () => diskRate("'etcd', 'postgres', 'postgres-sync'"),
  'dqlite-cowsql-disk': () => diskRate("'dqlite', 'cowsql'"),
  offered: () => rangeOfRuns(FAILOVER, 'offered_per_s'),
  deadline: async () =>
    `${await rangeOfRuns(FAILOVER, `regexp_extract(client_settings, '"operation_timeout_s":(\\d+)', 1)`)} s`,
};

async function postgresCrash(where: string): Promise<string> {
  const mean = await queryNumber(
    FAILOVER,
    `SELECT avg(disruption_s) FROM impact JOIN runs USING (run_id) WHERE database = 'postgres' AND scenario = 'killed' AND ${where}`,
  );
  return `${Math.round(mean)} s`;
}

async function powerCut(seconds: string): Promise<string> {
  return `${await rangeOfRuns('shipped/restarts', seconds, "fault = 'power-cut'")} s`;
}

function inDoubt(database: string): Promise<string> {
  return rangeOf(FAILOVER, 'in_doubt', 'impact', `scenario = 'killed' AND database = '${database}'`);
}

async function failover(where: string): Promise<string> {
  return `${await rangeOf(FAILOVER, 'failover_s', 'impact', where)} s`;
}

function planned(scenario: string, value: string): Promise<number> {
  return queryNumber(
    'shipped/databases',
    `SELECT DISTINCT ${value} FROM runs WHERE scenario = '${scenario}'`,
  );
}

function diskRate(databases: string): Promise<string> {
  const where = `scenario = 'slow-disk' AND metric = 'write_rate' AND database IN (${databases})`;
  return rangeOf('shipped/databases', 'during / 1000', 'evidence', where);
}
