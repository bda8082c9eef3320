import { isOwnLoad, isStated } from '../../results/core/run-filters.js';
import { type Impact, impacts, isUnrecovered, outageS } from '../../results/derived/impacts.js';
import { losesLeaderOrPeer } from '../../results/derived/leader-losses.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { timeCell } from '../cells.js';
import { formatLostWrites, formatSomeLost } from '../impact.js';
import { faultLabels } from '../labels.js';
import { ESTIMATED_TIMES, headingOf, headingWithUnit, MEASURES, missingCell } from '../measures.js';
import { formatMeanOutage } from '../outage.js';
import { bareText } from '../readings.js';
import type { FindingsTable } from './table.js';

/** A shorter disruption also occurs without a fault. */
const MIN_OUTAGE_S = 1;

const OTHER_TIMES = ESTIMATED_TIMES.filter((name) => name !== 'disruption_s');

export const impactTable: FindingsTable = {
  title: 'Downtime and lost writes',
  about: `The outage is the time during which reads or writes failed or took over 1 s. Each time is the mean of the trials, with their range in brackets. “not recovered”: a run ${MEASURES.disruption_s.bound?.why}; it is counted, but excluded from all means except the failover time. Downtime adds up, for each second after the fault, the fraction of requests that did not succeed within 1 s. A closed loop has none: see its longest time without a response. Failover time lasts until another node is the leader. “≥” before lost writes: a run ${MEASURES.lost_writes.bound?.why}. Writes are checked in the runs whose requests are stored, or were when their results were computed. A fault is left out if it kept the leader, lost no write, and cost less than ${MIN_OUTAGE_S} s.`,
  rows: async (data) => {
    const all = (await impacts(data)).filter(isWorthTelling);
    const labelOf = faultLabels(all);
    return all.map((one) => ({
      fault: `${labelOf(one)}${one.trials.some(isStated) ? ', as stated' : ''}`,
      target: one.target_role,
      trials: one.trials.length,
      [headingOf('disruption_s')]: formatMeanOutage(one, { withRange: true }) ?? null,
      ...Object.fromEntries(
        OTHER_TIMES.map((name) => [
          headingWithUnit(name),
          timeCell(one, name, bareText) ?? missingCell(name, one),
        ]),
      ),
      [headingWithUnit('lost_writes')]: formatLostWrites(one.runs) ?? missingCell('lost_writes', one),
    }));
  },
};

function isWorthTelling(one: Impact): boolean {
  return (
    losesLeaderOrPeer(one) ||
    (isOwnLoad(one) && one.fault !== NO_FAULT) ||
    one.estimates.failover_s !== undefined ||
    one.runs.some((run) => outageS(run) >= MIN_OUTAGE_S || isUnrecovered(run)) ||
    formatSomeLost(one.runs) !== undefined
  );
}
