// What a row of a table of totals tells about its run.

import { findName, positiveIn } from '../../common/read-table.js';
import { TARGET_ROLES } from '../../dataset/schema.js';
import { formatFault } from '../../vocabulary/fault-labels.js';
import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { SEVERITY_UNITS, type SeverityUnit } from '../../vocabulary/severity-units.js';
import { RUN_WORKLOAD_NAMES } from '../../vocabulary/workloads.js';
import type { Told } from '../logs/options.js';
import { databaseName, faultSettings, type StatedRun } from '../stated-run.js';
import type { Columns } from './columns.js';
import { meansNoFault, roleNamed, splitRole, withoutTrial } from './fault-words.js';
import type { GridRow } from './grid.js';
import type { Description } from './headings.js';
import { type NumberReader, scale } from './numbers.js';

export function textOf({ fields }: GridRow, { described }: Columns, role: Description): string {
  const heading = described[role];
  return heading === undefined ? '' : (fields[heading] ?? '');
}

export function settingsIn(row: GridRow, columns: Columns, read: NumberReader, told: Told): StatedRun {
  const { described, others } = columns;
  const text = (role: Description) => textOf(row, columns, role);
  const whole = (role: Description) => positiveIn(row, described[role] ?? role, true);
  // a user's workload `reads` is not the one of this project
  const workload = described.fault_label && RUN_WORKLOAD_NAMES.find((name) => name === text('workload'));
  const rate = /^\d[\d.,]*$/.test(text('rate')) ? read(row, described.rate ?? 'rate') : null;
  const fault = faultNameIn(row, columns, told);
  return {
    ...(fault !== undefined && faultIn(fault, row, columns, read)),
    ...(text('database') && { database: databaseName(text('database')) }),
    ...(text('release') && { debian_release: text('release') }),
    ...(text('workers') && { workers: whole('workers') }),
    ...(/^[1-9]\d*$/.test(text('block')) && { block: whole('block') }),
    ...(text('block_id') && { block: whole('block_id') }),
    ...(workload && { workload }),
    ...(/^\d/.test(text('rate')) && rate !== 0 && { arrivals: 'open', offered_per_s: rate }),
    facts: {
      ...Object.fromEntries(others.map(({ name }) => [factName(name), withoutTrial(row.fields[name] ?? '')])),
      ...(fault === undefined && { role: text('target_role'), severity: text('severity') }),
      ...(!workload && { workload: text('workload') }),
      ...factsInVariant(text('variant')),
      rate: String(rate ?? text('rate')),
    },
  };
}

/** Reads `keys=1000, seed=4`, as the table `performance` has it. Any other text is one fact. */
function factsInVariant(text: string): Record<string, string> {
  const pairs = text.split(/, (?=[\w.]+=)/).map((pair) => /^([\w.]+)=(.*)$/.exec(pair)?.slice(1));
  return Object.fromEntries(pairs.map((pair) => pair ?? ['variant', text]));
}

export const factName = (heading: string): string => (/^\d+$/.test(heading) ? `column_${heading}` : heading);

export const isToldBaseline = (row: GridRow, columns: Columns, { values }: Told): boolean =>
  (['fault', 'severity'] as const).some((role) =>
    values.baseline?.includes(withoutTrial(textOf(row, columns, role)).toLowerCase()),
  );

/** Undefined if the table has no faults. A column of levels alone is one fault, whose baseline is the level 0. */
function faultNameIn(row: GridRow, columns: Columns, told: Told): string | undefined {
  const { fault, fault_label, severity } = columns.described;
  if (isToldBaseline(row, columns, told)) return NO_FAULT;
  if ((fault ?? fault_label) !== undefined)
    return withoutTrial(textOf(row, columns, 'fault')) || textOf(row, columns, 'fault_label');
  if (!severity || !(severity in row.fields) || !(told.totalsColumns?.['severity'] ?? told.values.baseline))
    return undefined;
  const level = textOf(row, columns, 'severity');
  const isZero = meansNoFault(level) || /^0([.,]0+)?\D*$/.test(level);
  return isZero && !told.values.baseline ? NO_FAULT : (told.fault ?? severity);
}

function faultIn(given: string, row: GridRow, columns: Columns, read: NumberReader): StatedRun {
  const text = (role: Description) => textOf(row, columns, role);
  if (meansNoFault(given)) return { fault: NO_FAULT, target_role: 'none' };
  const toldRole = roleNamed(text('target_role')) ?? findName(TARGET_ROLES, text('target_role'));
  const { name, role } = toldRole ? { name: given, role: toldRole } : splitRole(given);
  const { fault, target_role } = faultSettings(name, role, {});
  const severity = severityIn(row, columns, fault, read);
  const label = text('fault_label');
  const details = [!toldRole && text('target_role'), severity.severity === undefined && text('severity')];
  return {
    // only its label tells a crash from a crash and restart
    fault: label && label !== formatFault(fault) && faultDescription(fault)?.endsProcess ? label : fault,
    target_role,
    ...severity,
    faultDetails: details.filter(Boolean).join(', '),
  };
}

/** Other spellings of the units of severities, and other units with their factors. */
const OTHER_UNITS: readonly (readonly [RegExp, SeverityUnit, number])[] = [
  [/^(%|pct)$/i, 'percent', 1],
  [/^(cpu|cores?)$/i, 'cpus', 1],
  [/^(cpu )?hogs?$/i, 'burners', 1],
  [/^mib$/i, 'MB', 1],
  [/^gi?b$/i, 'MB', 1024],
  [/^(s|secs?)$/i, 'ms', 1000],
  [/^[uµ]s$/i, 'ms', 0.001],
];

function unitNamed(word: string): { unit?: string; factor: number } {
  const [, unit = findName(Object.keys(SEVERITY_UNITS), word), factor = 1] =
    OTHER_UNITS.find(([pattern]) => pattern.test(word)) ?? [];
  return { unit, factor };
}

/** Reads `50` or `50 ms`. A word such as `high` is no severity. */
function severityIn(row: GridRow, columns: Columns, fault: string, read: NumberReader): StatedRun {
  const { severity: heading = '' } = columns.described;
  const [, amount, suffix] = /^([\d.,]+(?:e[-+]?\d+)?) ?(\D*)$/i.exec(textOf(row, columns, 'severity')) ?? [];
  if (amount === undefined) return {};
  const word = suffix || textOf(row, columns, 'severity_unit');
  const [, ofHeading = ''] = /[^\p{L}](\p{L}+|%)\)?$/u.exec(heading) ?? [];
  const { unit = word, factor } = unitNamed(word || ofHeading);
  return {
    severity: scale(read(row, heading, amount), factor),
    severity_unit: unit || faultDescription(fault)?.unit || null,
  };
}
