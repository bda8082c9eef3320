import { capitalize } from '../../common/capitalize.js';
import { FLAGGED, flagWords, STILL_DOWN } from '../cell-words.js';
import { trialsWords } from '../impact-words.js';
import { ALL_LOST, commonFlags, type Glance, type GlanceCell, MARKS } from './glance.js';

/** Returns what a reader must know beside the cells: their trials, what was hit, and the meaning of each mark that is used. */
export function glanceNotes({ cells }: Glance): string[] {
  const marks = Object.entries(MARKS).filter(([mark]) => cells.some((one) => one.marks.includes(mark)));
  const common = commonFlags(cells);
  const flags = [...new Set(cells.flatMap((one) => one.flags))].filter((flag) => !common.includes(flag));
  return [
    trialsNote(cells),
    targetNote(cells),
    ...new Set(cells.flatMap(({ fault, meaning }) => (meaning ? `${fault}: ${meaning}.` : []))),
    cells.some(({ setup }) => setup.includes('Patroni')) &&
      'A node of PostgreSQL includes its Patroni and etcd, which each fault hits too.',
    ...new Set(cells.filter(({ target }) => target === 'all').map(allNodesNote)),
    ...marks.map(([mark, meaning]) => `${mark} ${meaning}`),
    flags.length > 0 && `${FLAGGED} in some trials, ${flags.map(flagWords).join(', or ')}`,
    notBackNote(cells),
    cells.some(({ lostS }) => lostS > 0) &&
      'lost: so many seconds of writes; the last column has the worst fault',
    cells.some(({ lost }) => lost === ALL_LOST) && `${ALL_LOST}: every write for as long as the fault lasted`,
  ].flatMap((note) => note || []);
}

function trialsNote(cells: readonly GlanceCell[]): string {
  const counts = cells.map(({ trials }) => trials);
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  return `${capitalize(least === most ? trialsWords(most) : `mean of ${least} to ${most} trials`)}.`;
}

function notBackNote(cells: readonly GlanceCell[]): string | false {
  const waitedS = cells.flatMap((one) => (one.text === STILL_DOWN ? one.waitedS : []));
  if (waitedS.length === 0) return false;
  const range = new Set([Math.min(...waitedS), Math.max(...waitedS)].map(Math.round));
  return `${STILL_DOWN}: still failing when trials ended, ${[...range].join(' to ')} s after the fault`;
}

function allNodesNote({ fault, allDownS }: GlanceCell): string {
  return `${fault}: all nodes${allDownS ? `; the time includes the ${allDownS} s that they are off` : ''}.`;
}

function targetNote(cells: readonly GlanceCell[]): string | false {
  const hitting = (target: string) => cells.filter((one) => one.target === target);
  if (hitting('leader').length === 0) return false;
  const exceptions = new Set(hitting('node').map(({ system }) => `${system}: one node`));
  return `Faults hit the leader${exceptions.size > 0 ? ` (${[...exceptions].join('; ')})` : ''}.`;
}
