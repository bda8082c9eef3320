import { uncapitalize } from '../../common/capitalize.js';
import {
  commonFlags,
  type Glance,
  type GlanceCell,
  glanceOf,
  losingSystems,
} from '../../format/failover/glance.js';
import { glanceNotes } from '../../format/failover/glance-notes.js';
import { NOT_MEASURED } from '../../format/measures.js';
import { NO_LEADER } from '../../vocabulary/events.js';
import { type Choices, choicesIn } from '../parts/choices.js';
import { COLUMN_PX, figure } from '../parts/figure.js';
import { outageDetails, outageMethod } from '../parts/outages/caption.js';
import { type OutagePlot, type OutageRow, outageSpec } from '../parts/outages/plot.js';
import { type CaptionParts, captionsFrom } from '../parts/text/captions.js';
import { relabellerOf } from '../parts/text/text-options.js';

type Answer = Glance & { choices?: Choices };

const MAX_FAULTS_IN_COLUMN = 5;
const MAX_CELLS_IN_COLUMN = 20;

export default figure<Answer>({
  name: 'at-a-glance',
  order: 53,
  title: 'Each system at a glance',
  question: 'Which system recovers soonest after a fault, and which loses writes?',
  namesDatabase: true,
  query: async (data, options) => ({ ...(await glanceOf(data)), choices: choicesIn(options) }),
  isWide: ({ systems, faults }) =>
    faults.length > MAX_FAULTS_IN_COLUMN || systems.length * faults.length > MAX_CELLS_IN_COLUMN,
  spec: (answer, widthPx = COLUMN_PX) =>
    outageSpec(plotOf(answer), captionParts(answer), widthPx, relabellerOf(answer, answer.choices ?? {})),
  ...captionsFrom(captionParts),
});

function plotOf(glance: Glance): OutagePlot {
  const [target, otherTarget] = new Set(glance.cells.flatMap((cell) => (cell.leaderless ? [] : cell.target)));
  return {
    heading: `Outage after a fault${target === 'leader' && !otherTarget ? ' on the leader' : ''}`,
    faults: glance.faults,
    rows: glance.systems.map((system) => rowOf(glance, system)),
  };
}

function rowOf(glance: Glance, system: string): OutageRow {
  const measured = glance.cells.filter((cell) => cell.system === system);
  const gaps = glance.gaps.filter((gap) => gap.system === system);
  const common = commonFlags(glance.cells);
  const cells = glance.faults.map((fault) => {
    const cell = measured.find((candidate) => candidate.fault === fault);
    if (!cell) return gaps.find((gap) => gap.fault === fault)?.reason ?? NOT_MEASURED;
    return { ...cell, flags: cell.flags.filter((flag) => !common.includes(flag)) };
  });
  // a row without a count would otherwise read as “nothing lost”
  const isUnverified =
    measured.every((cell) => !cell.lostText) && measured.some((cell) => !cell.areWritesVerified);
  const warnings = [
    ...(measured.some((cell) => cell.leaderless) ? [NO_LEADER] : []),
    ...(isUnverified ? ['unverified writes'] : []),
  ];
  return { system, client: measured[0]?.setup ?? '', family: system, warnings, cells };
}

function captionParts(answer: Answer): CaptionParts {
  const plot = plotOf(answer);
  return {
    subject: `${plot.heading}.`,
    method: outageMethod(plot),
    findings: [soonestSentence(answer), lossSentence(answer)],
    notes: [],
    details: [...glanceNotes(answer), ...outageDetails(plot)],
    choices: answer.choices ?? {},
  };
}

function soonestSentence({ systems, faults, cells }: Glance): string {
  const timed = systems.flatMap((system) => cells.filter((cell) => cell.system === system && cell.text));
  const fault = faults.find((candidate) => timed.some((cell) => cell.fault === candidate));
  if (fault === undefined) return '';
  const ofFault = timed.filter((cell) => cell.fault === fault);
  const extremes = ofFault.filter((_, i) => i === 0 || i === ofFault.length - 1);
  const words = ({ text, isBound, system }: GlanceCell) =>
    `${text} s${isBound ? ' (not recovered)' : ''} with ${system}`;
  return `After “${uncapitalize(fault)}”: ${extremes.map(words).join(', and ')}.`;
}

function lossSentence(glance: Glance): string {
  const losing = losingSystems(glance);
  if (losing.length > 0) return `Acknowledged writes were lost by ${losing.join('; ')}.`;
  return glance.cells.every((cell) => cell.areWritesVerified)
    ? 'No acknowledged write was lost in these faults.'
    : 'Not all acknowledged writes could be verified.';
}
