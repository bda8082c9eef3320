import type { TopLevelSpec } from 'vega-lite';
import { groupBy } from '../../common/group.js';
import { withNoBreakSpaces } from '../../common/no-break-spaces.js';
import { shortDatabaseLabels } from '../../format/labels.js';
import { databasesOf } from '../../results/core/one-database.js';
import { MissingData, orEmpty, type Queryable } from '../../results/core/query.js';
import { databaseKey, isBuiltIn, type OfDatabase } from '../../vocabulary/databases.js';
import { NOT_KNOWN } from '../../vocabulary/not-known.js';
import type { Spec } from '../render/spec.js';
import type { Choices, Offer } from './choices.js';
import type { FigureNumbers } from './numbers/numbers.js';
import type { RUN_OPTIONS, ValuesOf } from './options.js';
import { withNote } from './text/notes.js';

export { MissingData, orEmpty, type Queryable, type Spec };

/** The width of a column of a paper: 3.33 inches. */
export const COLUMN_PX = 320;

/** What a caller may choose for a figure, besides the dataset. */
export type FigureOptions = Choices & ValuesOf<typeof RUN_OPTIONS>;

/** A picture that answers a question. */
export interface Figure<A = unknown> {
  /** The name of the figure's files, without extension. */
  name: string;
  /** The position on the index page. The figure with the smallest number comes first. */
  order: number;
  /** The file in `src/figures/` that defines it, such as `faults`. Default: `name`. */
  file?: string;
  /** Its title on slides and pages, without a full stop. */
  title: string;
  /** The question, as a reader would ask it. */
  question: string;
  /** @deprecated Use `question`. */
  readonly claim?: string;
  /** Set only on an alias that keeps the old name of a renamed figure working: `{ name: 'outage', drawnAs: 'outage-anatomy' }`. */
  drawnAs?: string;
  /** Whether it shows a single run, which `FigureOptions.run` can name. Default: false. */
  ofRun?: boolean;
  /** Whether its picture names the database. If not, a note below it does. Default: false. */
  namesDatabase?: boolean;
  /** Queries the dataset. The other methods receive the result as `answer`. @throws MissingData if the dataset lacks the needed runs */
  query(data: Queryable, options: FigureOptions): Promise<A>;
  /** Tells which `Choices` it follows, besides `withoutTitle` and `withoutNotes`, which apply to every figure. Default: none. */
  offer?(answer: A): Offer;
  /** Whether it gets the width of a page instead of a column, if no width is chosen. Default: false. */
  isWide?(answer: A): boolean;
  /** Makes the spec. It must depend on nothing but its arguments. `widthPx` is the width of the picture. Default: `COLUMN_PX`. */
  spec(answer: A, widthPx?: number): Spec;
  /** A caption of at most 60 words in plain text, plus caveats, for places with little room. Default: the caption. */
  short?(answer: A): string;
  /** Says in plain text what the data shows, in whole sentences. */
  caption(answer: A): string;
  /** Returns the contents of extra files by their extension, such as `csv`. Default: none. */
  tables?(answer: A): Record<string, string>;
  /** Returns the table and the values for `\figtable` and `\figvalue`. Default: none. */
  numbers?(answer: A): FigureNumbers | undefined;
}

export type Captions = Record<'short' | 'long', string>;

/** Returns the short and the long caption. They name the database (see `databaseToName`), and keep each number on one line with its unit. */
export function captionsOf<A>({ short, caption }: Pick<Figure<A>, 'short' | 'caption'>, answer: A): Captions {
  const database = databaseToName(answer);
  const finish = (words: string) =>
    withNoBreakSpaces(
      database && !words.includes(database)
        ? words.replace(/\)?\.?$/, (end) => `${end.startsWith(')') ? '; ' : ' ('}${database}).`)
        : words,
    );
  const long = finish(caption(answer));
  return { short: short ? finish(short(answer)) : long, long };
}

/** Defines a figure, with a note that names the database (see `databaseToName`). A figure whose query returns an empty list is left out. */
export function figure<A>(definition: Figure<A>): Figure {
  return {
    ...definition,
    claim: definition.question,
    query: async (data, options) => {
      const answer = await definition.query(data, options);
      if (Array.isArray(answer) && answer.length === 0)
        throw new MissingData('no rows for the query of the figure');
      if (answer instanceof Object) databasesOfDataset.set(answer, await databasesOf(data));
      return answer;
    },
    spec: (answer: A, widthPx) => {
      const database = definition.namesDatabase ? undefined : databaseToName(answer);
      return withNote(
        definition.spec(answer, widthPx),
        database && `Database: ${database}`,
        widthPx ?? COLUMN_PX,
      );
    },
  };
}

/** For each answer, the databases of the dataset that it comes from. */
const databasesOfDataset = new WeakMap<object, readonly OfDatabase[]>();

/** Returns the database's name if the answer has exactly one. dqlite goes without saying, unless the dataset has others too. */
export function databaseToName(answer: unknown): string | undefined {
  const known = databasesOfDataset.get(answer as object) ?? [];
  const [one, ...others] = databasesIn(answer, known);
  if (!one || others.length > 0) return undefined;
  const goesWithoutSaying = [one, ...known].every((each) => databaseKey(each) === databaseKey({}));
  return goesWithoutSaying || (one.database === NOT_KNOWN && known.length === 1)
    ? undefined
    : shortDatabaseLabels(known)(one);
}

/** @param known supplies the label for a row that has only the column `database` */
function databasesIn(answer: unknown, known: readonly OfDatabase[]): OfDatabase[] {
  const databases = new Map<string, OfDatabase>();
  // the loop also visits what it adds to the set. Many rows share the same trials, which are thus visited only once
  const objects = new Set([answer]);
  for (const one of objects) {
    // searches only arrays and plain objects, not large ones such as data frames
    if (!Array.isArray(one) && !(one && Object.getPrototypeOf(one) === Object.prototype)) continue;
    const row = one as OfDatabase;
    if (typeof row.database === 'string') {
      const found = 'database_label' in row ? row : known.find(({ database }) => database === row.database);
      if (found || isBuiltIn(row.database)) databases.set(databaseKey(found ?? row), found ?? row);
    }
    for (const value of Object.values(one)) if (typeof value === 'object') objects.add(value);
  }
  return [...databases.values()];
}

/** Returns each reason (`missing`) for which figures were left out, with those figures. Ignores a final hint in parentheses. */
export function groupByReason<T extends { missing?: string }>(all: readonly T[]): [string, T[]][] {
  const missing = all.filter((one) => one.missing !== undefined);
  return [...groupBy(missing, (one) => one.missing!.replace(/ \([^()]*\)$/, ''))];
}

export type Layer = Extract<TopLevelSpec, { layer: unknown }>['layer'][number];

export type Plot = Extract<TopLevelSpec, { vconcat: unknown }>['vconcat'][number];
