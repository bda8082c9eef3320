import { flagWords } from '../answers/cell-words.js';
import {
  commonFlags,
  type Glance,
  type GlanceCell,
  glanceOf,
  NONE_LOST,
} from '../answers/failover/glance.js';
import { glanceNotes } from '../answers/failover/glance-notes.js';
import { uncapitalize } from '../common/capitalize.js';
import { COLUMN_PX, figure } from './parts/figure.js';
import { glanceSpec } from './parts/glance-grid.js';

const MAX_FAULTS_IN_COLUMN = 5;

export default figure<Glance>({
  name: 'at-a-glance',
  order: 53,
  title: 'Each system at a glance',
  question: 'Which system recovers soonest after a fault, and which loses writes?',
  query: glanceOf,
  isWide: ({ faults }) => faults.length > MAX_FAULTS_IN_COLUMN,
  spec: (glance, widthPx = COLUMN_PX) =>
    glanceSpec(glance, 'How long do requests fail after a fault?', glanceNotes(glance), widthPx),
  short: (glance) => `${soonestSentence(glance)} ${lossSentence(glance)}`,
  caption: (glance) => {
    const { cells, variants } = glance;
    const flags = commonFlags(cells).map(flagWords);
    return [
      soonestSentence(glance),
      lossSentence(glance),
      ...(flags.length > 0 ? [`Each cell has runs that are flagged: ${flags.join('; ')}.`] : []),
      ...(variants.length > 0
        ? [`Not drawn, because they only change settings: ${variants.join('; ')}.`]
        : []),
    ].join(' ');
  },
});

function soonestSentence({ systems, faults: [fault], cells }: Glance): string {
  const ofFault = systems.flatMap((system) =>
    cells.filter((one) => one.system === system && one.fault === fault),
  );
  const words = (one: GlanceCell) => `${one.text} with ${one.system}`;
  const told = [...new Set([ofFault[0]!, ofFault.at(-1)!])];
  return `The outage after “${uncapitalize(fault!)}”: ${told.map(words).join(', and ')}.`;
}

function lossSentence({ systems, cells }: Glance): string {
  const losing = systems.filter((system) => cells.some((one) => one.system === system && one.lostS > 0));
  if (losing.length > 0) return `Acknowledged writes were lost by ${losing.join('; ')}.`;
  return cells.every(({ lost }) => lost === NONE_LOST)
    ? 'No acknowledged write was lost in these faults.'
    : 'Not all acknowledged writes could be verified.';
}
