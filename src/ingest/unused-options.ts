// Rejects options that apply to none of the runs, because they would otherwise be ignored silently.

import { UserError } from '../common/errors.js';
import type { RunLocation } from './find-runs.js';
import type { LogOptions } from './logs/index.js';
import { parseLogOptions } from './logs/options.js';
import { findSettings, type Mapping } from './mapping.js';
import type { RunToIngest } from './run.js';
import { type RunOptions, settingsOfOptions } from './stated-run.js';
import { UnclearFile } from './unclear-file.js';

type ImportOptions = LogOptions & RunOptions;

interface OptionScope {
  names: readonly (keyof ImportOptions)[];
  /** The runs that these options are for, as the error message calls them. */
  description: string;
  appliesTo(location: RunLocation, mapping: Mapping): boolean;
}

const OPTION_SCOPES: readonly OptionScope[] = [
  {
    names: ['columns', 'values'],
    description: 'logs of requests',
    appliesTo: ({ kind }) => kind === 'log' || kind === 'totals',
  },
  { names: ['oneRun', 'split'], description: 'logs of requests', appliesTo: ({ kind }) => kind === 'log' },
  { names: ['timeZone'], description: 'logs of requests', appliesTo: hasTimestamps },
  {
    names: ['finalZeros'],
    description: 'time series',
    appliesTo: (location) => location.kind === 'totals' && 'series' in location.run,
  },
  {
    names: ['database', 'duration', 'workers'],
    description: 'runs without a capture',
    appliesTo: ({ kind }) => kind !== 'capture',
  },
  {
    names: ['scenario', 'fault', 'role', 'injectAt', 'liftAt'],
    description: 'runs that neither a capture nor a mapping describes',
    appliesTo: (location, mapping) => location.kind !== 'capture' && !findSettings(location, mapping),
  },
];

export function rejectUnusedOptions(
  options: ImportOptions,
  locations: readonly RunLocation[],
  mapping: Mapping,
): void {
  rejectUnusedTotalsColumns(options, locations);
  for (const { names, description, appliesTo } of OPTION_SCOPES) {
    const isUsed = locations.some((location) => appliesTo(location, mapping));
    const givenName = names.find((name) => options[name]);
    if (givenName && !isUsed)
      throw new UserError(`${flagOf(givenName)} is for ${description}, but there are none: leave it out`);
  }
}

/** Returns those of --database and --workers for which all runs have values of their own, not all the same. They can only select runs. */
export function selectingOptions(options: RunOptions, runs: readonly RunToIngest[]): string[] {
  const { shared } = settingsOfOptions(options);
  const imported = runs.filter(({ row }) => row.source === 'imported');
  return (['database', 'workers'] as const).filter((name) => {
    const describes = imported.some(
      ({ row, fromOptions }) => row.status !== 'failed' && fromOptions?.includes(name),
    );
    return name in shared && !describes && imported.some(({ row }) => row[name] !== shared[name]);
  });
}

function rejectUnusedTotalsColumns(options: LogOptions, locations: readonly RunLocation[]): void {
  const { totalsColumns = {} } = parseLogOptions(options);
  const summary = locations.find(
    (location) => location.kind === 'totals' && location.run.tool && !location.run.series,
  );
  if (totalsColumns['time'] && summary)
    throw new UnclearFile(
      summary.folder,
      `--columns time=… finds no table in ${summary.folder}, the output of a load tool`,
    );
  const [column] = Object.keys(totalsColumns).filter((role) => role !== 'ignore');
  if (column && !locations.some(({ kind }) => kind === 'totals'))
    throw new UserError(
      `--columns: ${column} is for a table with a row for each run, but there is none: leave it out`,
    );
}

function hasTimestamps(location: RunLocation): boolean {
  return location.kind === 'log' || (location.kind === 'totals' && 'series' in location.run);
}

/** Turns `injectAt` into `--inject-at`. */
export function flagOf(optionName: string): string {
  const dashedName = optionName.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  return `--${dashedName}`;
}
