// The longest outage: measured from requests, stated as a number, or seen in a time series.

import { LATE_AFTER_S } from '../../vocabulary/recovery.js';
import { orEmpty, type Queryable } from '../core/query.js';
import { impacts, isUnrecovered, outageRank, wasDownBefore } from '../derived/impacts.js';
import { STATED_MEASURES, statedOutages, suitsCdfs } from '../performance/stated-outages.js';
import { seriesByRun } from '../runs/series-summary.js';
import { outageFigures } from './figures.js';
import type { Finding, Outage } from './finding.js';
import { peersOf, subjectByRun } from './subjects.js';

export async function longestOutage(data: Queryable): Promise<Finding[]> {
  const all = [...(await measured(data)), ...(await stated(data)), ...(await ofSeries(data))];
  all.sort((a, b) => b.seconds - a.seconds);
  const [worst] = all;
  if (!worst?.seconds) return [];
  const { configuration } = worst;
  const figures = 'series' in worst ? ['timeline'] : await outageFigures(data, configuration);
  return [{ type: 'outage', configuration, figures, worst, peers: peersOf(worst, all), among: all.length }];
}

/** Of the trials that recovered. The others are a finding of their own. */
async function measured(data: Queryable): Promise<Outage[]> {
  const subjects = await subjectByRun(data);
  return (await orEmpty(impacts(data))).flatMap((impact): Outage | [] => {
    const runs = impact.runs.filter((run) => !isUnrecovered(run) && !wasDownBefore(run));
    const [first] = runs;
    if (!first) return [];
    const seconds = outageRank({ runs });
    // the oldest datasets only have the longest gap, which is never 0
    const isUsualGap = runs.every(({ disruption_s }) => !disruption_s) && seconds <= LATE_AFTER_S;
    return { configuration: subjects.get(first.run_id) ?? impact, seconds: isUsualGap ? 0 : seconds, impact };
  });
}

/** Takes the statistic that the figure shows. */
async function stated(data: Queryable): Promise<Outage[]> {
  const all = await statedOutages(data);
  const subjects = await subjectByRun(data);
  const showsMedians = suitsCdfs(all);
  return all.flatMap((outages): Outage | [] => {
    const measure = STATED_MEASURES.find((name) => outages.times[name]);
    const time = measure && outages.times[measure];
    if (!time) return [];
    const median = showsMedians ? time.median : null;
    const configuration = subjects.get(outages.trials[0]?.run_id ?? '') ?? outages;
    const statistic = median === null ? 'mean' : 'median';
    return { configuration, seconds: median ?? time.value, stated: outages, measure, statistic };
  });
}

async function ofSeries(data: Queryable): Promise<Outage[]> {
  const subjects = await subjectByRun(data);
  return [...(await seriesByRun(data))].flatMap(([runId, { kinds }]) => {
    const configuration = subjects.get(runId);
    const [series] = kinds.toSorted((a, b) => (b.total_gap_s ?? 0) - (a.total_gap_s ?? 0));
    return configuration && series ? { configuration, seconds: series.total_gap_s ?? 0, series } : [];
  });
}
