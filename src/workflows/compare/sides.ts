import { unknownName } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { joinWithCommas } from '../../format/phrases.js';
import { withoutDefaultFlush } from '../../results/core/run-filters.js';
import { type Configuration, configurationKey } from '../../results/derived/configurations.js';
import { hasOutage } from '../../results/performance/notes.js';
import type { ConfigurationSummary } from '../../results/performance/summaries.js';
import { cpuBudgetOf } from '../../vocabulary/cpu-use.js';
import { releaseOf } from '../../vocabulary/databases.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { asBaselineOf, type ComparedRun } from './compared-runs.js';
import type { Point } from './measures.js';

/** One side of a comparison: A or B. */
export interface Side {
  name: string;
  runs: readonly ComparedRun[];
}

/** Selects the runs of a release (`trixie`, `etcd`), the user's own build (`mine`), a stack (`valkey`) or a version of dqlite (`1.18.1`). */
export function ofRelease(allRuns: readonly ComparedRun[], name: string): Side {
  const runs = allRuns.filter(({ configuration }) => releaseAndVersion(configuration).includes(name));
  if (runs.length > 0) return { name, runs };
  const validNames = new Set(allRuns.flatMap(({ configuration }) => releaseAndVersion(configuration)));
  throw unknownName('release, version or build', name, [...validNames]);
}

function releaseAndVersion(configuration: Configuration): string[] {
  const { dqlite_version: version } = configuration;
  return [releaseOf(configuration), version?.replace(/-.*/, '')].filter((name) => typeof name === 'string');
}

/** Selects all runs of a dataset. Blocks of two datasets may have equal names, so each block's name begins with the dataset's. */
export function ofDataset(name: string, allRuns: readonly ComparedRun[]): Side {
  return { name, runs: allRuns.map((run) => ({ ...run, block: `${name}\n${run.block}` })) };
}

/** A combination of fault, load and settings that both sides have measured. */
export interface CommonCondition {
  configuration: ConfigurationSummary;
  /** Which sources are compared, if a side has several. */
  sources: string;
  /** The runs of both sides and of their baselines. */
  points: readonly (Point & ComparedRun)[];
}

export const pointsUnder = (conditions: readonly CommonCondition[]) =>
  conditions.flatMap(({ points }) => points);

export function rowsUnder<Row extends { condition: string }>(
  conditions: readonly CommonCondition[],
  rows: readonly Row[],
): Row[] {
  const ids = new Set(pointsUnder(conditions).map(({ condition }) => condition));
  return rows.filter(({ condition }) => ids.has(condition));
}

type Runs = readonly ComparedRun[];

/** If the sides have a release in common, runs are compared only within each release. Otherwise, the release is ignored. */
export function commonConditions(a: Side, b: Side): CommonCondition[] {
  const releases = ({ runs }: Side) => new Set(runs.map(({ configuration }) => releaseOf(configuration)));
  const hasCommonRelease = [...releases(a)].some((release) => releases(b).has(release));
  const ignored = {
    campaign: '',
    database_label: null,
    ...(!hasCommonRelease && { database: null, debian_release: null }),
  };
  const ignoresBudget = [a, b].every(isStudyWithOneBudget);
  const keyOf = ({ configuration }: ComparedRun) => {
    const settings = withoutLaterSettings(ignoresBudget ? withoutBudget(configuration) : configuration);
    return configurationKey({ ...settings, ...ignored });
  };
  const [groupsA, groupsB] = [groupBy(a.runs, keyOf), groupBy(b.runs, keyOf)];
  const restA = [...groupsA].flatMap(([key, runs]) => (groupsB.has(key) ? [] : [runs]));
  const restB = [...groupsB].flatMap(([key, runs]) => (groupsA.has(key) ? [] : [runs]));
  const alike = ([run]: Runs, others: readonly Runs[]) =>
    others.filter(
      ([other]) => run && other && mayBeSame(run.configuration, other.configuration, hasCommonRelease),
    );
  const onlyMatch = (runs: Runs): Runs => {
    const [match, second] = alike(runs, restB);
    return match && !second && alike(match, restA).length === 1 ? match : [];
  };
  const pairs = [...groupsA].flatMap(([key, runs]) => pairSources(runs, groupsB.get(key) ?? onlyMatch(runs)));
  return pairs.map(({ runsA, runsB, sources }, i) => {
    const points = [...pointsOf('A', runsA, a), ...pointsOf('B', runsB, b)];
    // an open loop keeps its rate while requests queue, so it is judged by the requests that were on time
    const isOpen = points.every(({ onTime, failure }) => onTime !== null || failure);
    return {
      configuration: runsA[0]!.configuration,
      sources,
      points: points.map((point) => ({
        ...point,
        condition: `${i}`,
        losesLeader: hasOutage(point.configuration),
        served: isOpen ? point.onTime : point.served,
      })),
    };
  });
}

/** The same study file may get a CPU budget on one machine, and none on another. The difference gets a warning. */
function isStudyWithOneBudget({ runs }: Side): boolean {
  const budgets = new Set(runs.map(({ configuration }) => cpuBudgetOf(configuration)));
  return budgets.size === 1 && runs.some(({ configuration }) => configuration.workload === SLICED_WORKLOAD);
}

function withoutBudget(configuration: Configuration): Configuration {
  const { cpus: _, ...others } = JSON.parse(configuration.node_settings ?? '{}');
  return { ...configuration, node_settings: Object.keys(others).length > 0 ? JSON.stringify(others) : null };
}

/** An imported run says little about its set-up, and its scenario may be a file name. It matches if what both sides state is equal. */
function mayBeSame(a: ConfigurationSummary, b: ConfigurationSummary, needsSameRelease: boolean): boolean {
  if (a.source !== 'imported' && b.source !== 'imported') return false;
  if (needsSameRelease && releaseOf(a) !== releaseOf(b)) return false;
  const stated = (mean: ConfigurationSummary): Record<string, unknown> => ({
    ...JSON.parse(mean.client_settings ?? '{}'),
    workers: mean.workers,
  });
  const ofB = stated(b);
  const agree = Object.entries(stated(a)).every(
    ([name, value]) => value == null || String(ofB[name] ?? value) === String(value),
  );
  const faultOf = (mean: ConfigurationSummary) =>
    [mean.fault, mean.target_role, mean.severity, mean.arrivals === 'open'].join();
  return agree && faultOf(a) === faultOf(b);
}

/** Systems, campaigns and machines of one side are never pooled. Each meets its namesake, or else all those of the other side. */
function pairSources(allA: Runs, allB: Runs) {
  const bySource = (runs: Runs) => {
    const hasSystems = new Set(runs.map(({ configuration }) => releaseOf(configuration))).size > 1;
    return groupBy(runs, ({ configuration }) =>
      joinWithCommas(hasSystems && releaseOf(configuration), configuration.keyOrigin),
    );
  };
  const [sourcesA, sourcesB] = [bySource(allA), bySource(allB)];
  const hasNamesakes = [...sourcesA.keys()].some((name) => sourcesB.has(name));
  return [...sourcesA].flatMap(([nameA, runsA]) =>
    [...sourcesB]
      .filter(([nameB]) => !hasNamesakes || nameA === nameB)
      .map(([nameB, runsB]) => {
        const names = new Set([sourcesB.size > 1 && nameB, sourcesA.size > 1 && nameA]);
        return { runsA, runsB, sources: [...names].filter(Boolean).join(' / ') };
      }),
  );
}

function pointsOf(side: Point['side'], runs: Runs, whole: Side) {
  const faults = runs.map(({ configuration }) => configuration).filter((fault) => !hasOutage(fault));
  const baselineRuns = whole.runs.flatMap((run) => {
    const fault = faults.find(({ baseline }) => baseline === run.configuration);
    return fault ? asBaselineOf(fault, run) : [];
  });
  return [
    ...runs.map((run) => ({ ...run, side })),
    ...baselineRuns.map((run) => ({ ...run, side, isBaseline: true })),
  ];
}

/**
 * Drops the settings that only serve to verify writes, so that a scenario is still compared with its runs from before it had them.
 * The same holds for the padding and the default flush time, whose difference gets a warning.
 */
function withoutLaterSettings(configuration: Configuration): Configuration {
  const node_settings = withoutDefaultFlush(configuration.node_settings);
  if (!configuration.client_settings) return { ...configuration, node_settings };
  const { final_reads: _, fresh_keys: __, ...settings } = JSON.parse(configuration.client_settings);
  if (configuration.source === 'measured') delete settings.padding;
  // two files may have their columns in another order, and a number as text
  const pairs = Object.entries(settings).map(
    ([name, value]) => `${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
  );
  return { ...configuration, node_settings, client_settings: pairs.sort().join('\n') };
}
