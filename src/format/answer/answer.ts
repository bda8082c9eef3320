// The main result of a dataset, with which every page and the terminal begin.

import { orEmpty, type Queryable } from '../../results/core/query.js';
import { hasOutage, impacts, leaderOutages, lostWrites, outageRank } from '../../results/derived/impacts.js';
import { statedOutages } from '../../results/performance/stated-outages.js';
import { type ConfigurationSummary, measuredSummaries } from '../../results/performance/summaries.js';
import { seriesSummaryRows } from '../../results/runs/series-summary.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { formatTrials } from '../impact.js';
import { number } from '../phrases.js';
import { outageSentence, seriesSentence, statedOutageSentence } from './outages.js';
import { slowdownSentences } from './slowdowns.js';
import { isAboutSpeed } from './subject.js';
import { type InSystem, systemPhrases } from './systems.js';

/** Says what faults cost on the leader and on a follower, and how long their outages are. A study of outages leads with that. */
export async function answerOf(data: Queryable): Promise<string> {
  const summaries = await measuredSummaries(data);
  const observed = (await orEmpty(impacts(data))).filter(hasOutage);
  const ofLeader = (await orEmpty(leaderOutages(data))).map(({ runs }) => runs);
  const outages = observed.filter(
    (impact) => ofLeader.includes(impact.runs) || outageRank(impact) > 0 || lostWrites(impact) > 0,
  );
  const inSystem = systemPhrases([...summaries, ...observed]);
  const slowdowns = slowdownSentences(summaries, inSystem);
  const outage =
    outageSentence(outages, inSystem) ||
    statedOutageSentence(await statedOutages(data)) ||
    seriesSentence(await seriesSummaryRows(data));
  const sentences = (await isAboutSpeed(data)) ? [...slowdowns, outage] : [outage, ...slowdowns];
  const harmless = observed.filter(({ fault }) => fault !== NO_FAULT);
  return (
    sentences.filter(Boolean).join(' ') ||
    outageSentence(harmless, inSystem) ||
    baselineSentence(summaries, inSystem)
  );
}

function baselineSentence(summaries: readonly ConfigurationSummary[], inSystem: InSystem): string {
  // the throughput of an open loop only repeats its rate
  const baselines = summaries.filter(({ fault, arrivals }) => fault === NO_FAULT && arrivals !== 'open');
  const rateOf = ({ means }: ConfigurationSummary): number => means.throughput_per_s?.value ?? 0;
  const [peak] = baselines.toSorted((a, b) => rateOf(b) - rateOf(a));
  if (!peak || rateOf(peak) === 0) return '';
  const rate = `${number(rateOf(peak))} ${peak.kind}s/s${inSystem(peak)}`;
  return `Without a fault, throughput reaches ${rate} (${formatTrials(peak.rows.length)}).`;
}
