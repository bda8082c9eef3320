// The longest outage, and the worst drop of service that is no outage.

import jstat from 'jstat';
import { groupBy } from '../../common/group.js';
import { meanOf } from '../core/interval.js';
import { orEmpty, type Queryable } from '../core/query.js';
import { endsWithLift, impacts } from '../derived/impacts.js';
import { isLatency } from '../outage/drops.js';
import { MIN_TRIALS_FOR_QUANTILES } from '../performance/stated-outages.js';
import { dropsByRun, factorOfDrop, type RunDrop } from '../runs/run-drops.js';
import { outageByRun, type RunOutage } from '../runs/run-outages.js';
import { seriesByRun } from '../runs/series-summary.js';
import { effectsOf, factorOf, showsHarm } from './effects.js';
import { outageFigures } from './figures.js';
import type { Finding, Outage, Subject } from './finding.js';
import { peersOf, subjectByRun, systemOf } from './subjects.js';

export async function longestOutage(data: Queryable): Promise<Finding[]> {
  const all = (await outagesByConfiguration(data)).sort((a, b) => b.seconds - a.seconds);
  const [worst] = all;
  if (!worst?.seconds) return [];
  const { configuration } = worst;
  const figures =
    worst.runs[0]?.source === 'series' ? ['timeline'] : await outageFigures(data, configuration);
  // the mean of a system's better trials would flatter it
  const unrecovered = new Set(
    all.filter((outage) => outage.unrecovered > 0).map((outage) => systemOf(outage.configuration)),
  );
  const comparable = all.filter(
    (peer) =>
      peer.runs.length > 0 &&
      peer.measure === worst.measure &&
      !unrecovered.has(systemOf(peer.configuration)),
  );
  const peers = peersOf(worst, comparable);
  return [
    {
      type: 'outage',
      configuration,
      figures,
      worst,
      peers,
      among: all.length,
      omitsTrials: unrecovered.size > 0,
    },
  ];
}

/** Runs with requests pool their sessions, as in every table of outages. */
async function outagesByConfiguration(data: Queryable): Promise<Outage[]> {
  const [subjects, byRun] = [await subjectByRun(data), await outageByRun(data)];
  const measured = (await orEmpty(impacts(data))).map((impact) => {
    const trials = impact.runs.flatMap(({ run_id }) => byRun.get(run_id) ?? []);
    const configuration = subjects.get(trials[0]?.run_id ?? '') ?? impact;
    return { ...meanOutage(configuration, trials), endsWithLift: endsWithLift(impact) };
  });
  const others = [...byRun.values()].filter(({ source }) => source !== 'requests');
  const ofOthers = [...groupBy(others, ({ run_id }) => subjects.get(run_id))];
  return [
    ...measured,
    ...ofOthers.flatMap(([subject, trials]) => (subject ? meanOutage(subject, trials) : [])),
  ];
}

/** The mean is of the trials that recovered. The others are a finding of their own. */
function meanOutage(configuration: Subject, trials: readonly RunOutage[]): Outage {
  const recovered = trials.filter(({ isUnrecovered }) => !isUnrecovered);
  const hasOnlyFailover = recovered.every(({ source, seconds }) => source === 'stated' && seconds === null);
  const secondsOf = (run: RunOutage) => (hasOnlyFailover ? run.impact?.failover_s : run.seconds) ?? null;
  const runs = recovered.filter((run) => secondsOf(run) !== null);
  const times = runs.flatMap((run) => secondsOf(run) ?? []);
  const isDistribution = runs[0]?.source === 'stated' && trials.length >= MIN_TRIALS_FOR_QUANTILES;
  return {
    configuration,
    measure: hasOnlyFailover ? 'failover_s' : 'disruption_s',
    runs,
    seconds: times.length > 0 ? meanOf(times) : 0,
    medianS: isDistribution ? jstat.median(times) : undefined,
    unrecovered: trials.length - recovered.length,
  };
}

/** A ratio to a baseline says enough of a drop, unless that is this many times worse. */
const MIN_HIDDEN_FACTOR = 2;

export async function worstDrop(data: Queryable): Promise<Finding[]> {
  const subjects = await subjectByRun(data);
  const harmful = (await effectsOf(data)).filter((effect) => showsHarm(effect, []));
  const isHidden = (own: RunDrop) =>
    harmful
      .filter((effect) => effect.configuration.setting === subjects.get(own.run_id)?.setting)
      .every((effect) => factorOfDrop(own) > MIN_HIDDEN_FACTOR * factorOf(effect));
  const drops = [...(await dropsByRun(data)).values()].flat().filter(isHidden);
  // a loss of service matters more than slower responses
  const [drop] = drops.sort(
    (a, b) =>
      Number(isLatency(a.quantity)) - Number(isLatency(b.quantity)) ||
      factorOfDrop(b) - factorOfDrop(a) ||
      b.seconds - a.seconds,
  );
  const configuration = drop && subjects.get(drop.run_id);
  if (!configuration) return [];
  const among = new Set(drops.map(({ run_id }) => run_id)).size;
  const unit = (await seriesByRun(data)).get(drop.run_id)?.worst.throughput_unit;
  return [{ type: 'drop', configuration, figures: ['timeline'], drop, among, unit }];
}
