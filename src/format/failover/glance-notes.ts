import { formatFlag } from '../cells.js';
import { commonFlags, type Glance, type GlanceCell } from './glance.js';

/** Returns the sentences of a caption on what was hit and how, and on what is not drawn. */
export function glanceNotes({ cells, variants }: Glance): string[] {
  const flags = commonFlags(cells).map(formatFlag);
  return [
    targetNote(cells),
    ...new Set(cells.flatMap(({ fault, meaning }) => (meaning ? `${fault}: ${meaning}.` : []))),
    cells.some(({ setup }) => setup.includes('Patroni')) &&
      'A node of PostgreSQL includes its Patroni and etcd, which each fault hits too.',
    ...new Set(cells.filter(({ target }) => target === 'all').map(allNodesNote)),
    flags.length > 0 && `Each cell has runs that are flagged: ${flags.join('; ')}.`,
    variants.length > 0 && `Not drawn, because they only change settings: ${variants.join('; ')}.`,
  ].flatMap((note) => note || []);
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
