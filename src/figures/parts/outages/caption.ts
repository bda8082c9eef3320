// What the captions of `databases` and `at-a-glance` share.

import { uncapitalize } from '../../../common/capitalize.js';
import { groupBy } from '../../../common/group.js';
import { FLAGGED, formatFlag, NOT_HEALTHY, STILL_DOWN } from '../../../format/cells.js';
import { BOUND_SIGN } from '../../../format/units.js';
import { type CaptionParts, sentences } from '../text/captions.js';
import { lastsUntilLifted } from './bars.js';
import { type OutagePlot, outagesIn } from './plot.js';

/** Returns `One trial each` or `Means of 3 to 10 trials`. */
export function formatTrialCount(counts: readonly number[]): string {
  const range = [...new Set([Math.min(...counts), Math.max(...counts)])].join(' to ');
  return range === '1' ? 'One trial each' : `Means of ${range} trials`;
}

/** @param database is named unless the rows name it */
export function outageMethod(plot: OutagePlot, database?: string): CaptionParts['method'] {
  const cells = outagesIn(plot);
  const trials = formatTrialCount(cells.map((cell) => cell.trials));
  const isUnnamed = database !== undefined && !plot.rows.some(({ system }) => system.includes(database));
  const hasTotals = cells.some((cell) => cell.lostText && cell.trials > 1);
  const exception = cells.some((cell) => cell.trials > 1 && cell.unrecoveredS.length > 0)
    ? ', without those that did not recover'
    : '';
  const marks = cells.some((cell) => cell.trials > 1)
    ? `Bars are ${uncapitalize(trials)}`
    : 'Each bar is one trial';
  return {
    full: sentences(database && `System: ${database}.`, `${marks}${exception}.`),
    brief: sentences(
      isUnnamed && `${database}.`,
      `${trials}${hasTotals ? '; lost writes are totals' : ''}.`,
      cells.every((cell) => cell.areWritesVerified) && 'No write lost.',
    ),
    shorter: [`${trials}.`],
  };
}

/** Explains the marks that the picture has, and names the clients. */
export function outageDetails(plot: OutagePlot): string[] {
  const cells = outagesIn(plot);
  const warns = (words: string) =>
    cells.some(({ warnings }) => warnings.some((text) => text.includes(words)));
  const flags = [...new Set(cells.flatMap((cell) => cell.flags))];
  return [
    cells.some((cell) => !cell.isLongestGap) &&
      'An outage is the time in which reads or writes failed or took over 1 s.',
    cells.some((cell) => cell.isLongestGap) && 'Older runs have only their longest gap between responses.',
    cells.some((cell) => cell.isPartial) &&
      'A partial outage affects under 75% of the requests, or mainly one operation type.',
    cells.some(lastsUntilLifted) &&
      'A dashed bar ended only when the fault was removed, so it reflects the duration of the fault.',
    cells.some((cell) => cell.isBound) &&
      `A time with ${BOUND_SIGN} is the shortest among the trials that ended before recovery.`,
    warns(STILL_DOWN) && `“${STILL_DOWN}” counts the trials that did not recover.`,
    warns(NOT_HEALTHY) &&
      `“${NOT_HEALTHY}” counts the trials without service before the fault, which are not drawn.`,
    cells.some((cell) => cell.lostWrites > 0) &&
      'Lost writes were acknowledged. Their total over all trials depends on the write rate, and can grow with the length of a run.',
    cells.some((cell) => cell.lostText.includes(BOUND_SIGN)) &&
      `A count with ${BOUND_SIGN} omits writes that could not be checked.`,
    unverifiedSentence(plot),
    flags.length > 0 && `${FLAGGED}: in some trials, ${flags.map(formatFlag).join(', or ')}.`,
    clientSentence(plot),
  ].flatMap((sentence) => sentence || []);
}

function unverifiedSentence({ rows }: OutagePlot): string | false {
  const unverified = rows.filter((row) =>
    outagesIn({ rows: [row] }).some((cell) => !cell.areWritesVerified && cell.lostWrites === 0),
  );
  const systems = [...new Set(unverified.map(({ system }) => system))];
  const scope = unverified.length < rows.length ? ` (${systems.join('; ')})` : '';
  return unverified.length > 0 && `Not all acknowledged writes could be verified${scope}.`;
}

function clientSentence({ rows }: OutagePlot): string | false {
  const known = rows.filter(({ client, specialFault }) => client && !specialFault);
  const clients = [...groupBy(known, ({ client }) => client)].map(([client, users]) =>
    users.length === rows.length ? client : `${client} (${users.map(({ system }) => system).join('; ')})`,
  );
  return clients.length > 0 && `${clients.length > 1 ? 'Clients' : 'Client'}: ${clients.join(', ')}.`;
}
