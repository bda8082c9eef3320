// The longest outage: measured from requests, stated as a number, or seen in a time series.

import { LATE_AFTER_S } from '../../vocabulary/recovery.js';
import { orEmpty, type Queryable } from '../core/query.js';
import { impacts, isUnrecovered, outageRank, wasDownBefore } from '../derived/impacts.js';
import { STATED_MEASURES, statedOutages } from '../performance/stated-outages.js';
import { seriesByRun } from '../runs/series-summary.js';
import { outageFigures } from './figures.js';
import type { Finding, Outage } from './finding.js';
import { peersOf, subjectByRun } from './subjects.js';

export async function longestOutage(data: Queryable): Promise<Finding[]> {
  const means = [...(await measured(data)), ...(await stated(data))];
  const all = [...means, ...(await ofSeries(data))].sort((a, b) => b.seconds - a.seconds);
  const [worst] = all;
  if (!worst?.seconds) return [];
  const { configuration } = worst;
  const figures = 'series' in worst ? ['timeline'] : await outageFigures(data, configuration);
  const measureOf = (outage: Outage) => ('stated' in outage ? outage.measure : 'disruption_s');
  // the mean of a system's better trials would flatter it
  const peers = peersOf(worst, all).filter(
    (peer) => peer.unrecovered === 0 && measureOf(peer) === measureOf(worst),
  );
  const omitsTrials = means.some(({ unrecovered }) => unrecovered > 0);
  return [{ type: 'outage', configuration, figures, worst, peers, among: all.length, omitsTrials }];
}

/** The means are of the trials that recovered. The others are a finding of their own. */
async function measured(data: Queryable): Promise<Outage[]> {
  const subjects = await subjectByRun(data);
  return (await orEmpty(impacts(data))).map((impact) => {
    const runs = impact.runs.filter((run) => !isUnrecovered(run) && !wasDownBefore(run));
    const meanS = runs.length > 0 ? outageRank({ runs }) : 0;
    // the oldest datasets only have the longest gap, which is never 0
    const isUsualGap = runs.every(({ disruption_s }) => !disruption_s) && meanS <= LATE_AFTER_S;
    const configuration = subjects.get(impact.runs[0]?.run_id ?? '') ?? impact;
    const unrecovered = impact.runs.filter(isUnrecovered).length;
    return { configuration, seconds: isUsualGap ? 0 : meanS, unrecovered, impact };
  });
}

async function stated(data: Queryable): Promise<Outage[]> {
  const subjects = await subjectByRun(data);
  return (await statedOutages(data)).flatMap((outages): Outage | [] => {
    const { times, trials, unrecovered } = outages;
    const measure = STATED_MEASURES.find((name) => times[name]) ?? 'disruption_s';
    if (!times[measure] && unrecovered === 0) return [];
    const configuration = subjects.get(trials[0]?.run_id ?? '') ?? outages;
    return { configuration, seconds: times[measure]?.value ?? 0, unrecovered, stated: outages, measure };
  });
}

async function ofSeries(data: Queryable): Promise<Outage[]> {
  const subjects = await subjectByRun(data);
  return [...(await seriesByRun(data))].flatMap(([runId, { kinds }]) => {
    const configuration = subjects.get(runId);
    const [series] = kinds.toSorted((a, b) => (b.total_gap_s ?? 0) - (a.total_gap_s ?? 0));
    if (!configuration || !series) return [];
    return {
      configuration,
      seconds: series.total_gap_s ?? 0,
      unrecovered: Number(series.ends_at_zero),
      series,
    };
  });
}
