import { UserError } from '../common/errors.js';
import { naturalOrder } from '../common/natural-order.js';
import { databaseLabel } from '../vocabulary/databases.js';
import { NO_FAULT } from '../vocabulary/faults.js';
import { NOT_KNOWN, type Row } from './schema.js';

type Runs = readonly Row<'runs'>[];

/** The names of campaigns that the user has not named. */
export const UNNAMED_CAMPAIGNS: readonly string[] = ['campaign', 'imported'];

/** Systems whose names make a longer list are counted instead, and such campaigns are left out. */
const MAX_LIST_LENGTH = 40;

/** Returns the title of a dataset that the user has given none, such as `dqlite and etcd under faults: monday`. */
export function defaultTitle(runs: Runs): string {
  const hasFault = runs.some(({ fault }) => fault !== NO_FAULT && fault !== NOT_KNOWN);
  const subject = `${systemsOf(runs)} under ${hasFault ? 'faults' : 'load'}`;
  const campaigns = [...new Set(runs.map(({ campaign }) => campaign))].sort(naturalOrder);
  if (campaigns.length === 1) return `${subject}: ${campaigns[0]}`;
  const list = campaigns.filter((name) => !UNNAMED_CAMPAIGNS.includes(name)).join(', ');
  return list && list.length <= MAX_LIST_LENGTH ? `${subject}: ${list}` : subject;
}

function systemsOf(runs: Runs): string {
  const isUnnamed = (run: Row<'runs'>) => run.database === NOT_KNOWN && !run.database_label;
  const labels = runs.filter((run) => !isUnnamed(run)).map(databaseLabel);
  // what follows a comma or stands in brackets is a setting, as in “PostgreSQL, synchronous”
  const names = [...new Set(labels.map((label) => label.split(/, | \(/)[0]!))].sort(naturalOrder);
  if (names.length === 0) return 'An unnamed system';
  if (runs.some(isUnnamed)) names.push('an unnamed system');
  const list = new Intl.ListFormat('en-GB').format(names);
  return names.length === 1 || list.length <= MAX_LIST_LENGTH ? list : `${names.length} systems`;
}

/** Puts the name of a dataset's folder in the place of an unnamed campaign. */
export function titleInFolder(title: string, folder: string): string {
  return title.replace(/: (campaign|imported)$/, () => `: ${folder.normalize()}`);
}

/** Whether a title was derived from these runs, by this release or an earlier one, and not chosen by a user. */
export function isDefaultTitle(title: string, runs: Runs, folder: string): boolean {
  const derived = defaultTitle(runs);
  return (
    [derived, titleInFolder(derived, folder)].includes(title) ||
    /^Operations on .+ under faults: /.test(title)
  );
}

/** Returns a user's title as one line. @throws UserError if it is empty */
export function parseTitle(text: string | undefined): string | undefined {
  const title = text?.replace(/[ \t\r\n]+/g, ' ').trim();
  if (title === '')
    throw new UserError('--title: expected a text, such as "A paused leader", but it is empty');
  return title;
}
