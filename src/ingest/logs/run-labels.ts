// What the columns that separate the runs of a log say about each run.

import { NO_FAULT } from '../../vocabulary/faults.js';
import type { RunLocation } from '../find-runs.js';
import { findSettings, type Mapping } from '../mapping.js';
import { databaseName, faultSettings, type StatedRun } from '../stated-run.js';
import { meansNoFault, splitRole, withoutTrial } from '../totals/fault-words.js';
import { namePart, type RunLabel } from './log.js';

/** Completes what the user said about a file with the labels of one of its runs, so that only its trials are averaged. */
export function labelledSettings(
  location: RunLocation,
  mapping: Mapping,
  told: StatedRun = {},
): StatedRun | undefined {
  if (location.kind !== 'log') return undefined;
  if (!location.log.labels) return location.log.settings;
  const { files, labels, runName = '' } = location.log;
  const hasOwnMappingRow =
    findSettings(location, mapping) !== findSettings({ ...location, log: { files } }, mapping);
  const valueFor = (role: RunLabel['role']) => labels.find((label) => label.role === role)?.value;
  const database = valueFor('database');
  const workers = Number(valueFor('workers'));
  const own = { ...(database && { database: databaseName(database) }), ...(isCount(workers) && { workers }) };
  if (hasOwnMappingRow) return { ...own, ...told };
  const describing = describingLabels(labels);
  const parameters = parametersAmong(labels).filter(({ role }) => role !== 'level');
  const fileName = location.name.slice(0, -runName.length - 1);
  return {
    ...told,
    ...own,
    ...faultOf(valueFor('fault'), told),
    scenario: [told.scenario ?? fileName, ...describing.map(namePart)].join('/'),
    ...(parameters.length > 0 && {
      client_settings: JSON.stringify(
        Object.fromEntries(parameters.map(({ heading, value }) => [heading, value])),
      ),
    }),
  };
}

/** Returns the number of a run's trial, as in `7` or `trial-7`, and the labels that have no standard column. */
export function labelledColumns(labels: readonly RunLabel[]): {
  trial: number | undefined;
  parameters: Record<string, string>;
} {
  const [label, second] = labels.filter(({ role, value }) => role === 'trial' && isTrialName(value));
  const [, digits] = /^(?:trial|run|rep)?[-_ ]?(\d+)$/i.exec(label?.value ?? '') ?? [];
  return {
    trial: digits && !second ? Number(digits) : undefined,
    parameters: Object.fromEntries(parametersAmong(labels).map(({ heading, value }) => [heading, value])),
  };
}

function describingLabels(labels: readonly RunLabel[]): RunLabel[] {
  return labels
    .filter(({ role, value }) => role !== 'trial' || !isTrialName(value))
    .map((label) => ({ ...label, value: withoutTrial(label.value) }));
}

function parametersAmong(labels: readonly RunLabel[]): RunLabel[] {
  const database = labels.find(({ role }) => role === 'database')?.value;
  return describingLabels(labels).filter(
    ({ role, value }) =>
      value !== database && role !== 'fault' && !(role === 'workers' && isCount(Number(value))),
  );
}

const isCount = (number: number): boolean => Number.isInteger(number) && number > 0;

/** A column `run` may also have names such as `small-cache`. */
const isTrialName = (value: string): boolean =>
  !/\p{L}{3}/u.test(value.replace(/trial|run|rep|^[\da-f-]{7,}$/gi, ''));

function faultOf(text: string | undefined, { target_role, stated = {} }: StatedRun): StatedRun {
  if (text === undefined) return {};
  if (meansNoFault(text))
    return { ...faultSettings(NO_FAULT, 'none', {}), severity: null, severity_unit: null };
  const { name, role } = splitRole(text);
  return faultSettings(name, role ?? (target_role === 'none' ? undefined : target_role), stated);
}
