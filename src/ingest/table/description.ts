// What a row of a table tells about its run.

import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { findName, numberIn, positiveIn, type TableRow } from '../../common/read-table.js';
import { TARGET_ROLES } from '../../dataset/schema.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { formatFault } from '../../vocabulary/fault-labels.js';
import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { SEVERITY_UNITS, type SeverityUnit } from '../../vocabulary/severity-units.js';
import { RUN_WORKLOAD_NAMES } from '../../vocabulary/workloads.js';
import type { Told } from '../logs/options.js';
import { databaseName, faultSettings, type StatedRun } from '../stated-run.js';
import { meansNoFault, roleNamed, splitRole, withoutTrial } from '../totals/fault-words.js';
import { kindNamed, scale, type TotalKind } from '../totals/run.js';
import { type Cells, type Column, placeOf, rowsOf, textAt } from './cells.js';
import type { Roles } from './roles.js';

type Role = keyof Roles['described'];
type Facts = Record<string, string>;

/** Its fields are named by their roles. */
interface DescribedRow extends TableRow {
  text(role: Role): string;
}

export function describer(table: Cells, { described }: Roles, told: Told, hasDecimalComma?: boolean) {
  const plain = (text: string) =>
    hasDecimalComma && /^[\d.]*,\d+\D*$|^\d+(\.\d{3})+$/.test(text)
      ? text.replaceAll('.', '').replace(',', '.')
      : text;
  const rowAt = (row: number): DescribedRow => {
    const text = (role: Role) => plain(textAt(described[role], row));
    const place = (role: string) => placeOf(table, row, described[role as Role]?.heading ?? role);
    const fields = { workers: text('workers'), block: text('block_id') || text('block'), rate: text('rate') };
    return { fields, separator: hasDecimalComma ? ',' : table.separator, place, text };
  };
  const firstRows = new Map(rowsOf(table).map((row) => [textAt(described.setting, row), row]));

  function settingsAt(row: number, facts: Facts): StatedRun {
    const settings = settingsIn(rowAt(row), described, told);
    Object.assign(settings.facts ?? {}, facts);
    if (!described.setting) return settings;
    // the table `performance` names the baseline of each fault. A fault takes over its facts, so that the same baseline is found again
    settings.knownSettings = Object.keys(settings.facts ?? {});
    const baseline = firstRows.get(textAt(described.baseline, row));
    const variant = textAt(described.variant, row);
    if (baseline === undefined || variant === textAt(described.variant, baseline)) return settings;
    return {
      ...settings,
      facts: settingsIn(rowAt(baseline), described, told).facts,
      faultDetails: variant || 'default',
    };
  }

  const factsAt = (columns: readonly Column[], row: number): Facts =>
    Object.fromEntries(
      columns.map((column) => [factName(column.heading), withoutTrial(plain(textAt(column, row)))]),
    );
  return { settingsAt, factsAt };
}

/** Inserts are no trials of updates, and an unknown operation is no sum of the others. Such operations are configurations. */
export function operationsOf(table: Cells, { described }: Roles, { values }: Told) {
  const nameAt = (row: number) => textAt(described.kind, row).toLowerCase();
  const kindOf = (name: string): TotalKind =>
    (['read', 'write'] as const).find((kind) => values[kind]?.includes(name)) ??
    kindNamed(name) ??
    ANY_REQUEST;
  const namesByKind = groupBy(new Set(rowsOf(table).map(nameAt)), kindOf);
  const factAt = (row: number): Facts => {
    const op = nameAt(row);
    const isUnknown = kindOf(op) === ANY_REQUEST && !kindNamed(op);
    return isUnknown || namesByKind.get(kindOf(op))?.length !== 1 ? { op } : {};
  };
  return { kindAt: (row: number) => kindOf(nameAt(row)), factAt };
}

function settingsIn(row: DescribedRow, described: Roles['described'], told: Told): StatedRun {
  const { text } = row;
  // a user's workload `reads` is not the one of this project
  const workload = described.fault_label && RUN_WORKLOAD_NAMES.find((name) => name === text('workload'));
  const rate = /^\d[\d.,]*$/.test(text('rate')) ? numberIn(row, 'rate') : null;
  const fault = faultNameIn(row, described, told);
  return {
    ...(fault !== undefined && faultIn(fault, row, described.severity?.heading)),
    ...(text('database') && { database: databaseName(text('database')) }),
    ...(text('release') && { debian_release: text('release') }),
    ...(text('workers') && { workers: positiveIn(row, 'workers', true) }),
    ...(/^[1-9]\d*$/.test(row.fields['block'] ?? '') && { block: positiveIn(row, 'block', true) }),
    ...(workload && { workload }),
    ...(/^\d/.test(text('rate')) && rate !== 0 && { arrivals: 'open', offered_per_s: rate }),
    facts: {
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

const isToldBaseline = (text: string, { values }: Told): boolean =>
  values.baseline?.includes(withoutTrial(text).toLowerCase()) ?? false;

/** @throws UserError if no row has the value of `--values baseline` */
export function requireBaseline(
  { path }: Cells,
  { described: { fault, severity } }: Roles,
  told: Told,
): void {
  const { baseline } = told.values;
  if (
    !baseline ||
    [fault, severity].some((column) => column?.cells.some((cell) => isToldBaseline(cell, told)))
  )
    return;
  throw new UserError(
    `--values: no fault or level in ${path} is ${baseline.join(' or ')}: give the value as the table spells it`,
  );
}

/** Undefined if the table has no faults. A column of levels alone is one fault, whose baseline is the level 0. */
function faultNameIn({ text }: DescribedRow, described: Roles['described'], told: Told): string | undefined {
  const { fault, fault_label, severity } = described;
  const level = text('severity');
  if (isToldBaseline(text('fault'), told) || isToldBaseline(level, told)) return NO_FAULT;
  if (fault ?? fault_label) return withoutTrial(text('fault')) || text('fault_label');
  if (!severity || !(told.totalsColumns?.['severity'] ?? told.values.baseline)) return undefined;
  const isZero = meansNoFault(level) || /^0([.,]0+)?\D*$/.test(level);
  return isZero && !told.values.baseline ? NO_FAULT : (told.fault ?? severity.heading);
}

function faultIn(given: string, row: DescribedRow, severityHeading = ''): StatedRun {
  const { text } = row;
  if (meansNoFault(given)) return { fault: NO_FAULT, target_role: 'none' };
  const toldRole = roleNamed(text('target_role')) ?? findName(TARGET_ROLES, text('target_role'));
  const { name, role } = toldRole ? { name: given, role: toldRole } : splitRole(given);
  const { fault, target_role } = faultSettings(name, role, {});
  const severity = severityIn(row, severityHeading, fault);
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
function severityIn(row: DescribedRow, heading: string, fault: string): StatedRun {
  const [, amount, suffix] = /^([\d.,]+(?:e[-+]?\d+)?) ?(\D*)$/i.exec(row.text('severity')) ?? [];
  if (amount === undefined) return {};
  const word = suffix || row.text('severity_unit');
  const [, ofHeading = ''] = /[^\p{L}](\p{L}+|%)\)?$/u.exec(heading) ?? [];
  const { unit = word, factor } = unitNamed(word || ofHeading);
  return {
    severity: scale(numberIn({ ...row, fields: { severity: amount } }, 'severity'), factor),
    severity_unit: unit || faultDescription(fault)?.unit || null,
  };
}
