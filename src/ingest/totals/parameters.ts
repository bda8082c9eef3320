// Decides which of the extra columns of tables are parameters. docs/reference/import.md states the rule.

import { groupBy } from '../../common/group.js';
import { number } from '../../common/quantities.js';
import { plainName } from '../logs/column-names.js';
import type { RunToIngest } from '../run.js';
import { isNumber } from '../table/cells.js';
import { DATE_OR_HASH, hasWords, isChosen, repeatsEachValue } from '../table/chosen.js';
import { clockName } from '../table/clock.js';
import { option, question } from '../table/questions.js';
import type { TotalsRun } from './run.js';

const extraOf = ({ extras }: TotalsRun, name: string): string =>
  extras?.leading[name] ?? extras?.trailing[name] ?? '';

const extraNamesOf = (runs: readonly TotalsRun[]): string[] => [
  ...new Set(runs.flatMap(({ extras }) => Object.keys({ ...extras?.leading, ...extras?.trailing }))),
];

const differIn = (runs: readonly TotalsRun[], name: string): boolean =>
  new Set(runs.map((run) => extraOf(run, name))).size > 1;

/** Whether each configuration numbers its own trials, so that nothing else needs to tell them apart. */
function areNumbered(configurations: readonly TotalsRun[][]): boolean {
  const areUnique = (runs: readonly TotalsRun[]) =>
    new Set(runs.map(({ trialName }) => trialName)).size === runs.length;
  return configurations.every(areUnique) && !areUnique(configurations.flat());
}

const isLeadingIn = (runs: readonly TotalsRun[], name: string): boolean =>
  runs.some(({ extras }) => extras && name in extras.leading);

const hasOneNumbering = (runs: readonly TotalsRun[]): boolean =>
  new Set(runs.flatMap(({ trial }) => trial ?? [])).size === runs.length;

/** Where one numbering goes through all runs, a column after the results in which a value is alone was measured, unless it has words. */
function isResultOfTrials(runs: readonly TotalsRun[], name: string): boolean {
  const values = runs.map((run) => extraOf(run, name));
  return hasOneNumbering(runs) && !isLeadingIn(runs, name) && !repeatsEachValue(values) && !hasWords(values);
}

/** Whether a column splits configurations as a result would, unevenly, or as a seed or a host would, into single runs. */
function mayVaryByTrial(configurations: readonly TotalsRun[][], name: string): boolean {
  const split = configurations.filter((trials) => differIn(trials, name));
  const parts = split.flatMap((trials) => [...groupBy(trials, (run) => extraOf(run, name)).values()]);
  const sizes = new Set(parts.map(({ length }) => length));
  if (sizes.size === 1 && sizes.has(1) && /(^|_)(seed|host|hostname|machine)$/.test(plainName(name)))
    return true;
  return sizes.size > 1 && !isLeadingIn(split.flat(), name);
}

/** Adds the parameters to the facts of each run. */
export function addParameters(runs: readonly TotalsRun[]): void {
  const valuesOf = (name: string) => runs.map((run) => extraOf(run, name));
  const countOf = (name: string) => new Set(valuesOf(name)).size;
  const chosen = extraNamesOf(runs).filter((name) => isChosen(valuesOf(name), isLeadingIn(runs, name)));
  const parameters: string[] = [];
  // a coarse parameter goes first, because the trials may be numbered within it
  for (const name of chosen.toSorted((a, b) => countOf(a) - countOf(b))) {
    const configurations = [
      ...groupBy(runs, (run) =>
        JSON.stringify([run.settings, parameters.map((other) => extraOf(run, other))]),
      ).values(),
    ];
    const splitsTrials =
      areNumbered(configurations) && configurations.some((trials) => differIn(trials, name));
    const mayNameTrials = runs.length > 1 && countOf(name) === runs.length && hasOneNumbering(runs);
    if (!splitsTrials && !mayNameTrials && !mayVaryByTrial(configurations, name)) parameters.push(name);
  }
  for (const run of runs) {
    const own = chosen.filter((name) => parameters.includes(name)).map((name) => [name, extraOf(run, name)]);
    if (own.length > 0) run.settings.facts = { ...Object.fromEntries(own), ...run.settings.facts };
  }
}

/** A chosen limit on the highest throughput of unnumbered trials without a load, over the lowest. */
const MAX_SPREAD = 3;

/**
 * @param tableRuns what the table says about each of the described runs
 * @throws UnclearFile if runs that would be trials may be different configurations
 */
export function requireTrials(tableRuns: ReadonlyMap<RunToIngest, TotalsRun>): void {
  const keyOf = ([{ row }]: [RunToIngest, TotalsRun]) =>
    JSON.stringify([
      row.database,
      row.debian_release,
      row.scenario,
      row.severity,
      row.workers,
      row.client_settings,
    ]);
  const groups = [...groupBy(tableRuns, keyOf).values()];
  const configurations = groups.map((trials) => trials.map(([, run]) => run));
  const [first] = tableRuns.keys();
  if (!first) return;
  const names = extraNamesOf([...tableRuns.values()]);
  const parameters = names.filter((name) => name in (first.told?.facts ?? {}));
  const separating = names.filter(
    (name) => !parameters.includes(name) && configurations.some((trials) => differIn(trials, name)),
  );
  const isTime = (name: string) =>
    [...tableRuns.values()].every(
      (run) => DATE_OR_HASH.test(extraOf(run, name)) && !isNumber(extraOf(run, name)),
    );
  const open = separating.filter((name) => !isTime(name) && !isResultOfTrials(configurations.flat(), name));
  if (open.length > 0 && !areNumbered(configurations)) {
    const clock = open.find(clockName);
    throw question(first.folder, `some runs differ only in ${open.join(', ')}`, {
      'they are trials, and that was measured': option(
        'parameters',
        ...(parameters.length > 0 ? parameters : ['none']),
      ),
      [`they are different configurations${open.length > 1 ? ' (name only the parameters)' : ''}`]: option(
        'parameters',
        ...parameters,
        ...open,
      ),
      ...(clock && { 'they are the intervals of a time series': option('time', clock) }),
    });
  }
  for (const trials of groups) requireNoLoadCurve(trials);
}

/** A run that served nothing is no point of a curve. */
function requireNoLoadCurve(trials: readonly [RunToIngest, TotalsRun][]): void {
  const [run] = trials[0] ?? [];
  if (!run || run.row.workers || run.row.arrivals === 'open') return;
  const totals = trials.flatMap(([{ folder }, { totals, isUnnumbered }]) =>
    isUnnumbered ? totals.map((total) => ({ folder, ...total })) : [],
  );
  for (const same of groupBy(totals, ({ folder, kind }) => `${kind} ${folder}`).values()) {
    const rates = Float64Array.from(same.flatMap(({ throughput_per_s }) => throughput_per_s || [])).sort();
    const [lowest = 0, highest = 0] = [rates[0], rates.at(-1)];
    if (highest <= MAX_SPREAD * lowest) continue;
    throw question(
      run.folder,
      `${same.length} runs like ${run.row.run_id} range from ${number(lowest)} to ${number(highest)}/s, and no column has their load`,
      {
        'they are trials': option('workers', 'none'),
        'they are a load curve, with the load in this column': '--columns workers=NAME (or rate=NAME)',
      },
    );
  }
}
