// What must hold for the figures of any experiment. Each function returns the violations that it finds.

import { groupBy } from '../../../src/common/group.js';
import { number } from '../../../src/common/quantities.js';
import type { Queryable } from '../../../src/results/core/query.js';
import type { TrueConfiguration } from '../data/made-up-experiment.js';
import { type DrawnFigure, isNear, isSamePx } from './scene.js';
import { type DrawnMean, isJoinedToNext, meansIn } from './scene-means.js';

/** A row of a figure's CSV that has a mean, with the row of its ratio. */
export interface ListedMean {
  truth: TrueConfiguration;
  statistic: 'throughput_per_s' | 'mean_ms';
  mean: Record<string, string>;
  ratio: Record<string, string> | undefined;
  marks: { mark: DrawnMean; row: Record<string, string>; factor: number }[];
}

/** The 97.5th percentile of Student's t for 1 to 19 degrees of freedom, from a printed table. */
const STUDENT_T = [
  12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.16, 2.145, 2.131,
  2.12, 2.11, 2.101, 2.093,
];

export const average = (values: readonly number[]): number => values.reduce((a, b) => a + b) / values.length;

export function marginOf(values: readonly number[]): number {
  const mean = average(values);
  const squares = values.length * average(values.map((value) => (value - mean) ** 2));
  return (
    (STUDENT_T[values.length - 2] ?? Number.NaN) * Math.sqrt(squares / (values.length - 1) / values.length)
  );
}

export const nameOf = ({ source, system, kind, fault, role, severity, workers }: TrueConfiguration): string =>
  [source, system, kind, fault, role, severity, workers].join('|');

export function trueBaseline(truth: TrueConfiguration, all: readonly TrueConfiguration[]) {
  const name = nameOf({ ...truth, fault: 'none', role: '', severity: null });
  return all.find((other) => nameOf(other) === name && other.trials.length > 0);
}

export async function listedMeans(
  figure: DrawnFigure,
  data: Queryable,
  experiment: readonly TrueConfiguration[],
): Promise<ListedMean[]> {
  const runs = await data.query<{ run_id: string; name: string }>(
    `SELECT run_id, concat_ws('|', if(campaign = 'imported', '', campaign), if(database = 'unknown', '', coalesce(database_label, database)),
       'KIND', fault, if(fault = 'none', '', target_role), coalesce(severity::INTEGER::VARCHAR, ''), workers) AS name FROM runs`,
  );
  const nameByRun = new Map(runs.map(({ run_id, name }) => [run_id, name]));
  const truthByName = new Map(experiment.map((truth) => [nameOf(truth), truth]));
  const marks = meansIn(figure.panels);
  const groups = groupBy(figure.csv, (row) => [row['configuration'], row['kind'], row['measure']].join());
  return [...groups.values()].map((rows) => {
    const [mean = {}] = rows.filter((row) => !row['baseline']);
    const ratio = rows.find((row) => row['baseline']);
    const name = nameByRun.get(mean['configuration'] ?? '')?.replace('KIND', mean['kind'] ?? '');
    const truth = truthByName.get(name ?? '');
    if (!truth) throw new Error(`${figure.name}.csv has ${name}, which was not measured`);
    const statistic = mean['measure'] === 'mean_ms' ? 'mean_ms' : 'throughput_per_s';
    const marksAt = (row: Record<string, string> | undefined, factor: number) =>
      marks.flatMap((mark) =>
        row && isNear(mark.value, factor * Number(row['value'])) ? { mark, row, factor } : [],
      );
    const ofRatio = marksAt(ratio, statistic === 'mean_ms' ? 1 : 100);
    return { truth, statistic, mean, ratio, marks: [...marksAt(mean, 1), ...ofRatio] };
  });
}

export function wrongValues(
  { truth, statistic, mean, ratio }: ListedMean,
  all: readonly TrueConfiguration[],
) {
  const valuesOf = ({ trials }: TrueConfiguration) => trials.map((trial) => trial[statistic]);
  const values = valuesOf(truth);
  const baseline = truth.fault === 'none' ? undefined : trueBaseline(truth, all);
  const expected = {
    mean: [mean['value'], average(values)],
    trials: [mean['trials'], values.length],
    ...(values.length > 1 && {
      high: [mean['high'], average(values) + marginOf(values)],
      margin: [Number(mean['value']) - Number(mean['low']), Math.min(average(values), marginOf(values))],
    }),
    ...(baseline && { ratio: [ratio?.['value'], average(values) / average(valuesOf(baseline))] }),
  };
  return Object.entries(expected).flatMap(([name, [listed, actual]]) => {
    const allowed =
      name === 'margin' ? 1e-5 * average(values) + 1e-3 * Number(actual) : 1e-3 * Number(actual);
    const isRight = Math.abs(Number(listed) - Number(actual)) <= allowed;
    return isRight ? [] : `the CSV has the ${name} ${listed} for ${nameOf(truth)}, but it is ${actual}`;
  });
}

export function missingMark({ truth, mean, ratio, marks }: ListedMean, figure: DrawnFigure): string[] {
  if (marks.length > 0) return [];
  const isQuoted = figure.text.includes(`${number(Number(mean['value']))}`);
  const hasRatioCurves = meansIn(figure.panels).some(({ form }) => form === 'level curve');
  // beside ratios, a baseline is a number or a line at 100%. So is a mean without a baseline
  const needsNoMark = !ratio || truth.fault === 'none' ? isQuoted || hasRatioCurves : false;
  const isOnLoadCurve = figure.name === 'baseline' && !/(Read|Write)s(, .*)?: \d/.test(figure.text);
  return needsNoMark && !isOnLoadCurve ? [] : [`${nameOf(truth)} has no mark at ${mean['value']}`];
}

export function wrongErrorBar({ truth, marks }: ListedMean, { captions }: DrawnFigure): string[] {
  const mayLackBars = /small dots/.test(captions.long);
  const isRight = ({ mark, row, factor }: ListedMean['marks'][number]) => {
    const scale = mark.panel.scales[mark.direction];
    if (!scale || !row['high'])
      return mark.errorBars.every(([start, end]) => isSamePx(start, end)) || mark.value === 0;
    const [min = 0, max = 0] = scale.domain();
    const limits = [row['low'], row['high']].map((limit) =>
      Math.min(max, Math.max(min, factor * Number(limit))),
    );
    const [from = 0, to = 0] = limits.map(scale).sort((a, b) => a - b);
    if (mark.errorBars.some(([start, end]) => isSamePx(start, from) && isSamePx(end, to))) return true;
    // a marker covers a short interval
    return mayLackBars || (mark.form === 'load curve' && to - from < 4.1);
  };
  const hasWrongBar = truth.trials.length > 1 && marks.length > 0 && !marks.some(isRight);
  return hasWrongBar ? [`the error bar of ${nameOf(truth)} does not end at the limits of its interval`] : [];
}

export function skippedPoints({ panels }: DrawnFigure): string[] {
  const points = meansIn(panels).filter(({ form, direction }) => form !== 'bar' && direction === 'y');
  return points.flatMap((point) =>
    isJoinedToNext(point) ? [] : `the line of “${point.label}” skips a mean`,
  );
}

/** A mark whose value belongs to no other configuration must be named after its own. */
export function wrongNames(listed: readonly ListedMean[], { text }: DrawnFigure): string[] {
  const differ = (field: 'source' | 'system') => new Set(listed.map(({ truth }) => truth[field])).size > 1;
  return listed.flatMap(({ truth, marks: [only, other] }) => {
    const { source, system, fault, severity } = truth;
    const sharers = listed.filter(({ marks }) => marks.some(({ mark }) => mark === only?.mark));
    if (!only || other || sharers.length > 1) return [];
    const level = severity === null ? undefined : new RegExp(`, ${severity}\\b`);
    const words = [
      differ('source') && source,
      differ('system') && system.split(' ')[0],
      fault !== 'none' && fault.split(' ')[0],
    ];
    // a single column has no title, and a panel of levels may follow its heading
    const name = only.mark.panel.title === '' ? `${only.mark.name} ${text}` : only.mark.name;
    const lacking = words.filter((word) => word && !name.toLowerCase().includes(word.toLowerCase()));
    const isComplete = lacking.length === 0 && (level?.test(`, ${only.mark.name}`) ?? true);
    return isComplete ? [] : `${nameOf(truth)} is labelled “${only.mark.name}”`;
  });
}

/** A curve's label has the same style wherever it occurs, and the curves of a panel differ in theirs. */
export function wrongStyles(...figures: readonly DrawnFigure[]): string[] {
  const points = meansIn(figures.flatMap(({ panels }) => panels)).filter(({ form }) => form === 'load curve');
  const styleOf = ({ item }: DrawnMean) => `${item.fill} ${item.shape}`;
  const count = (some: readonly DrawnMean[], keyOf: (point: DrawnMean) => string) =>
    new Set(some.map(keyOf)).size;
  const byLabel = [...groupBy(points, ({ label }) => label)];
  const byPanel = [...groupBy(points, ({ panel }) => panel).values()];
  return [
    ...byLabel.flatMap(([label, own]) => (count(own, styleOf) > 1 ? `“${label}” has several styles` : [])),
    ...byPanel.flatMap((own) =>
      count(own, styleOf) < count(own, ({ label }) => label) ? 'two curves of a panel look alike' : [],
    ),
  ];
}

const EMPTY_NAME =
  /\b(for|and|of) ([,;)]|and\b)|\( ?[,;)]|[,:] [,;.)]|(^| )[,:] |undefined|NaN|null|Infinity/;

export function emptyNames({ panels, text, captions }: DrawnFigure): string[] {
  const titles = panels.flatMap(({ title }) => title ?? []);
  const untitled = titles.includes('') && titles.some(Boolean) && !/throughput|latency/.test(titles.join());
  const gaps = [text, captions.short, captions.long].flatMap((words) => {
    const at = words.search(EMPTY_NAME);
    return at < 0 ? [] : `an empty name in “${words.slice(Math.max(0, at - 40), at + 30)}”`;
  });
  return untitled ? [...gaps, 'a column has no title'] : gaps;
}

export const isMeasured = ({ trials }: TrueConfiguration): boolean => trials.length > 0;
const throughputOf = ({ trials }: TrueConfiguration) =>
  average(trials.map(({ throughput_per_s }) => throughput_per_s));

/** The five plots show every configuration of their role, say that its runs failed, or refer to `load-curve` for it. */
export function leftOut(
  figure: DrawnFigure,
  listed: readonly ListedMean[],
  experiment: readonly TrueConfiguration[],
  inLoadCurve: readonly ListedMean[],
): string[] {
  const [role] = /^(leader|follower)(?=-)/.exec(figure.name) ?? [];
  const isWanted = (truth: TrueConfiguration) =>
    role ? truth.role === role : figure.name === 'baseline' && !truth.role;
  const wanted = experiment.filter(isWanted);
  const drawn = /load-curve has the other loads/.test(figure.text) ? [...listed, ...inLoadCurve] : listed;
  const missing = wanted.filter((truth) => isMeasured(truth) && !drawn.some((mean) => mean.truth === truth));
  const hidesFailures = wanted.some(({ failedRuns }) => failedRuns) && !/failed/.test(figure.text);
  return [
    ...missing.map((truth) => `${nameOf(truth)} is left out`),
    ...(hidesFailures ? ['hides failed runs'] : []),
  ];
}

/** For each fault, the overview has the level with the lowest throughput, give or take a tenth, or its caption names the fault. */
export function hiddenHarm(
  { panels, captions }: DrawnFigure,
  experiment: readonly TrueConfiguration[],
): string[] {
  const drawnValues = meansIn(panels).map(({ value }) => value);
  const compared = experiment.flatMap((truth) => {
    const baseline = trueBaseline(truth, experiment);
    if (!truth.role || !isMeasured(truth) || !baseline) return [];
    return { ...truth, percent: (100 * throughputOf(truth)) / throughputOf(baseline) };
  });
  const isDrawn = ({ percent }: { percent: number }) => drawnValues.some((value) => isNear(value, percent));
  const omitted = /Not drawn.*/.exec(captions.long)?.[0].toLowerCase() ?? '';
  const byFault = groupBy(compared, ({ source, system, role, fault }) =>
    [source, system, role, fault].join(),
  );
  return [...byFault].flatMap(([name, all]) => {
    const shown = all.filter(({ kind }) => !omitted.includes(`${kind}s`));
    const drawn = shown.filter(isDrawn);
    if (shown.length === 0) return [];
    if (drawn.length === 0)
      return omitted.includes(all[0]?.fault.toLowerCase() ?? '') ? [] : `${name} is left out`;
    const lowest = Math.min(...drawn.map(({ percent }) => percent));
    const others = shown.filter((truth) => !drawn.some(({ severity }) => severity === truth.severity));
    const isWorseAtEveryLoad = (level: typeof all) =>
      [...groupBy(level, ({ workers }) => workers).values()].every((ofLoad) =>
        ofLoad.some(({ percent }) => 1.1 * percent < lowest),
      );
    const hasOtherLoads = shown.some(({ workers }) => !drawn.some((truth) => truth.workers === workers));
    return [
      [...groupBy(others, ({ severity }) => severity).values()].some(isWorseAtEveryLoad) &&
        `${name} has a worse level`,
      others.length > 0 &&
        !/most harmful/.test(captions.short) &&
        `${name} has levels that no caption mentions`,
      hasOtherLoads && !/worker|other loads/.test(omitted) && `${name} has loads that no caption mentions`,
    ].filter((problem) => problem !== false);
  });
}
