import { type Duck, runSql } from '../../dataset/duck.js';
import { ENDINGS } from './rows-sql.js';

/** What the requests of a run add up to. Times are on the clock of its files. */
export interface Totals {
  requests: number;
  outcomes: Record<string, number>;
  acknowledgedWrites: number;
  withoutKind: number;
  clients: number;
  firstNs: bigint;
  lastDueNs: bigint;
  lastEndNs: bigint;
  meanNs: number;
  /** Whether any request was sent at another time than it was due. */
  hasLag: boolean;
  /** Whether all requests begin, or all end, at a whole second. */
  hasWholeSeconds: boolean;
}

interface Group extends Pick<Totals, 'firstNs' | 'lastDueNs' | 'lastEndNs' | 'meanNs' | 'hasLag'> {
  part: number;
  op: number;
  ending: number;
  n: number;
  clients: number[];
  wholeStarts: boolean;
  wholeEnds: boolean;
}

/** Sums up the table `staged`. `runOfPart` has the number of the run for each part. */
export async function totalsOf(duck: Duck, runOfPart: readonly number[]) {
  const groups = await runSql<Group>(
    duck,
    `SELECT part, op, ending, sum(n)::DOUBLE AS n, min(first_ns) AS "firstNs", max(last_ns) AS "lastDueNs", max(end_ns) AS "lastEndNs",
       avg(mean_ns) AS "meanNs", bool_or(has_lag) AS "hasLag", coalesce(list(client) FILTER (client IS NOT NULL), []) AS clients,
       bool_and(whole_starts) AS "wholeStarts", bool_and(whole_ends) AS "wholeEnds"
     FROM (
       SELECT part, op, ending, client, count(*) AS n, min(due_ns) AS first_ns, max(due_ns) AS last_ns, max(due_ns + coalesce(latency_ns, 0)) AS end_ns,
         avg(due_ns::DOUBLE) AS mean_ns, bool_or(lag_ns <> 0) AS has_lag, bool_and(due_ns % 1000000000 = 0) AS whole_starts,
         bool_and((due_ns + coalesce(latency_ns, 0)) % 1000000000 = 0) AS whole_ends
       FROM staged GROUP BY part, op, ending, client
     ) GROUP BY part, op, ending ORDER BY ending`,
  );
  const ofPart = new Map<number, number>();
  const byRun = new Map<number, Group[]>();
  for (const group of groups) {
    ofPart.set(group.part, (ofPart.get(group.part) ?? 0) + group.n);
    byRun.set(runOfPart[group.part]!, [...(byRun.get(runOfPart[group.part]!) ?? []), group]);
  }
  return { ofPart, ofRun: new Map([...byRun].map(([run, own]) => [run, sumUp(own)])) };
}

function sumUp(groups: readonly Group[]): Totals {
  const count = (test: (group: Group) => boolean) => groups.filter(test).reduce((sum, { n }) => sum + n, 0);
  const latest = (times: bigint[]) => times.reduce((a, b) => (a > b ? a : b));
  const outcomeOf = ({ ending }: Group) => ENDINGS[ending - 1]![0];
  const requests = count(() => true);
  return {
    requests,
    outcomes: Object.fromEntries(
      groups.map(outcomeOf).map((name) => [name, count((group) => outcomeOf(group) === name)]),
    ),
    acknowledgedWrites: count(({ op, ending }) => op === 2 && ending === 1),
    withoutKind: count((group) => group.op === 3 && outcomeOf(group) !== 'dropped'),
    clients: new Set(groups.flatMap(({ clients }) => clients)).size,
    firstNs: -latest(groups.map(({ firstNs }) => -firstNs)),
    lastDueNs: latest(groups.map(({ lastDueNs }) => lastDueNs)),
    lastEndNs: latest(groups.map(({ lastEndNs }) => lastEndNs)),
    meanNs: groups.reduce((sum, { meanNs, n }) => sum + meanNs * n, 0) / requests,
    hasLag: groups.some(({ hasLag }) => hasLag),
    hasWholeSeconds:
      groups.every(({ wholeStarts }) => wholeStarts) || groups.every(({ wholeEnds }) => wholeEnds),
  };
}
