// Words each type of finding, as a sentence and as a tile.

import { counted } from '../../common/counted.js';
import type { FailedRequests, Finding, HarmedRuns, Subject, Tally } from '../../results/findings/finding.js';
import { formatDrop } from '../drops.js';
import { formatFailedPercent } from '../failed-runs.js';
import { formatSomeLost } from '../impact.js';
import { capitalize, onRole, targetOf } from '../phrases.js';
import { countText } from '../units.js';
import { dropStatement } from './drop.js';
import { formatRunOutage, outageStatement } from './outage.js';
import { slowdownStatement } from './slowdown.js';
import type { SubjectWords } from './subjects.js';
import type { Statement, Tile } from './tile.js';

const LABELS = {
  inconsistent: 'inconsistent data',
  'lost-writes': 'lost writes',
  'failed-runs': 'failed runs',
  'no-recovery': 'no recovery',
  'failed-requests': 'failed requests',
};

/** Which runs are counted, if others could not show the harm. */
const SCOPES = {
  inconsistent: 'with a consistency check ',
  'lost-writes': 'with checked writes ',
  'failed-runs': '',
  'no-recovery': 'with outage data ',
};

export function statementOf(finding: Finding, words: SubjectWords): Statement {
  if (finding.type === 'slowdown') return slowdownStatement(finding, words);
  if (finding.type === 'outage') return outageStatement(finding, words);
  if (finding.type === 'drop') return dropStatement(finding, words);
  const { value, detail } =
    finding.type === 'failed-requests' ? failedRequests(finding, words) : harmedRuns(finding, words);
  return { label: capitalize(LABELS[finding.type]), value, detail, sentence: `${value} ${detail}.` };
}

/** For a finding that has no room for its sentence. */
export function briefly(finding: Finding, words: SubjectWords): string {
  const { value } = statementOf(finding, words);
  if (finding.type === 'outage') return `an outage of ${value}`;
  if (finding.type === 'drop') return `a drop (${formatDrop(finding.drop)})`;
  if (finding.type === 'slowdown') return `a slowdown ${onRole(targetOf(finding.configuration))} (${value})`;
  return `${LABELS[finding.type]} (${value})`;
}

function failedRequests({ summary, among }: FailedRequests, words: SubjectWords): Omit<Tile, 'label'> {
  const ofBaseline = formatFailedPercent({ rows: summary.baselineRows });
  const against = ofBaseline && `, against ${ofBaseline} without the fault`;
  const rank = among > 1 ? `; ${counted(among - 1, 'other configuration')} also had failures` : '';
  const detail = `of the ${summary.kind}s failed${words.where(summary)}${against}${rank}`;
  return { value: formatFailedPercent(summary), detail };
}

function harmedRuns(
  finding: HarmedRuns & { configuration: Subject },
  words: SubjectWords,
): Omit<Tile, 'label'> {
  const { type, total, worst, configuration, longest } = finding;
  const value = total.runs > 1 ? `${countText(total.hit)} of ${countText(total.runs)} runs` : 'One run';
  const where = words.where(configuration);
  const link = worst.hit < total.hit ? ', including' : ':';
  const ofWorst = where && worst.runs < total.runs ? `${link} ${runsText(worst)}` : '';
  const outage = type === 'no-recovery' && longest && formatRunOutage(longest);
  const ending = outage ? `; ${worst.hit > 1 ? 'at worst, ' : ''}${outage}` : '';
  const scope = finding.omitsRuns && total.runs > 1 ? SCOPES[type] : '';
  return { value, detail: scope + outcomeOf(finding) + ofWorst + where + ending };
}

function runsText({ hit, runs }: Tally): string {
  if (hit < runs) return `${hit} of the ${runs}`;
  return ['the one', 'both'][runs - 1] ?? `all ${runs}`;
}

function outcomeOf({ type, impacts }: HarmedRuns): string {
  if (type === 'inconsistent') return 'returned inconsistent data';
  if (type === 'lost-writes') return `ended with ${formatSomeLost(impacts, false)}`;
  return type === 'failed-runs' ? 'failed' : 'ended before recovery';
}
