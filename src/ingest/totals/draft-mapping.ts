import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { csv } from '../../common/csv.js';
import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { naturalOrder } from '../../common/natural-order.js';
import { isInside, relativeWithSlashes } from '../../common/paths.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { shellWord } from '../logs/shell-word.js';
import type { TotalsLocation } from './find.js';
import { hintsIn } from './name-hints.js';

const COLUMNS = ['folder', 'scenario', 'database', 'fault', 'target_role', 'severity', 'workers', 'variant'];

/** Writes a mapping with what the files and their names tell, unless there is one. Returns the error that asks the user to fill it in. */
export function draftMapping(locations: readonly TotalsLocation[]): UserError {
  let root = locations[0]?.root ?? '.';
  while (root !== dirname(root) && !locations.every(({ folder }) => isInside(root, folder)))
    root = dirname(root);
  // the rows of a table share a row of the mapping
  const byKey = groupBy(locations, ({ folder, run }) =>
    [relativeWithSlashes(root, folder), run.tool && run.runName].filter(Boolean).join('/'),
  );
  const rows = [...byKey].map(([folder, [first]]) => {
    const hints = hintsIn(folder.replace(/\.[a-z]+(\.gz)?(\/\d+)?$/i, ''));
    const told = first?.run.settings.workers;
    const workers = first?.run.tool ? told : null;
    const scenario = hints.fault === NO_FAULT ? hints.scenario.replace(/[-_\d]+$/, '') : hints.scenario;
    return { folder, ...hints, scenario, workers: told ? workers : hints.workers };
  });
  // a folder without a baseline only groups faults, and as a variant it would part them from theirs
  const variants = new Set(rows.filter(({ fault }) => fault === NO_FAULT).map(({ variant }) => variant));
  for (const row of rows) if (variants.size < 2 || !variants.has(row.variant)) row.variant = undefined;
  rows.sort((a, b) => naturalOrder(a.folder, b.folder));
  const path = join(isInside('.', root) ? relative('.', root) : root, 'mapping.csv');
  const lacksRates = locations.some(({ run }) => run.lacksRate);
  const text = csv(lacksRates ? [...COLUMNS, 'rate'] : COLUMNS, rows);
  const problem = `these ${rows.length} results have totals, but do not tell which fault each had`;
  const advice = `repeat the command with --mapping ${shellWord(path)}\nIf all had the same fault, or none, add --fault NAME or --fault none instead`;
  try {
    writeFileSync(path, text, { flag: 'wx' });
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'EEXIST')
      return new UserError(`${problem}. ${path} exists, and was left as it is. To use it, ${advice}`);
    if (existsSync(path)) rmSync(path); // a full disk leaves an empty file
    return new UserError(
      `${problem}, and ${path} cannot be written. Save these lines elsewhere, fill them in, and add --mapping FILE\n${text}`,
      { cause },
    );
  }
  return new UserError(
    `${problem}. Wrote ${path}, with guesses from their names.\nCheck and fill in its columns fault (none for a baseline), ${lacksRates ? 'rate (the value of -R), ' : ''}target_role and severity, give the trials of a fault one scenario, and ${advice}`,
  );
}
