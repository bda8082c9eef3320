/** In a merged dataset, `setting` also names the source of a configuration, as in `No fault, campaign=theirs`. */
import { groupEqualRows } from '../../frames/values.js';
import type { Columns, DataRow } from '../data/rows.js';
import { channelOptions, facetsOf, type PlotOptions } from './options.js';

const SOURCE_PART = /, (?:campaign|seed|machine)=(.*?)(?=, [\w.]+=|$)/g;
/** A relative limit, such as `50 % = 40 MB`, has another amount on each machine. */
const AMOUNT_OF_LIMIT = /(?<=%) = .*?(?=, |$)/;
const SOURCE_COLUMNS = ['source', 'campaign', 'machine'];

/** If colours or panels show the source, removes it from `setting`, so that the marks of a configuration stand side by side. */
export function withPairedSources(table: Columns, options: PlotOptions<DataRow>): Columns {
  const shown = [channelOptions(options.color).field ?? '', ...facetsOf(options)];
  if (!shown.some((field) => SOURCE_COLUMNS.includes(field))) return table;
  const settings = table.get('setting')?.map(String) ?? [];
  const sources = settings.map(sourceIn);
  if (!sources.some(Boolean)) return table;

  const columns = new Map([['source', sources], ...table]);
  const shortNames = settings.map((setting) => setting.replace(SOURCE_PART, '').replace(AMOUNT_OF_LIMIT, ''));
  const shownColumns = [...columns].filter(([name]) => shown.includes(name)).map(([, column]) => column);
  const countMarks = (names: readonly string[]) => groupEqualRows([names, ...shownColumns]).length;
  const wouldPool = countMarks(shortNames) < countMarks(settings);
  if (!wouldPool && !usesFullNames(options)) columns.set('setting', shortNames);
  return columns;
}

function sourceIn(setting: string): string {
  return [...setting.matchAll(SOURCE_PART)].map(([, value]) => value).join(', ');
}

function usesFullNames({ x, y, color, baseline }: PlotOptions<DataRow>): boolean {
  const names = [x, y, color]
    .map(channelOptions)
    .flatMap(({ sort, rename = {} }) => [sort, ...Object.keys(rename)]);
  return [baseline, ...names.flat()].some((name) => sourceIn(String(name)) !== '');
}
