// Words each type of finding, as a sentence and as a tile.

import { counted } from '../../common/counted.js';
import type { FailedRequests, Finding, HarmedRuns, Subject, Tally } from '../../results/findings/finding.js';
import { formatFailedPercent } from '../failed-runs.js';
import { formatSomeLost } from '../impact.js';
import { capitalize } from '../phrases.js';
import { countText, numberText, SECONDS } from '../units.js';
import { outageStatement } from './outage.js';
import { slowdownStatement } from './slowdown.js';
import type { SubjectWords } from './subjects.js';
import type { Statement, Tile } from './tile.js';

export const FINDING_NAMES: Record<Finding['type'], string> = {
  inconsistent: 'inconsistent data',
  'lost-writes': 'lost writes',
  'failed-runs': 'failed runs',
  'no-recovery': 'no recovery',
  'failed-requests': 'failed requests',
  slowdown: 'a slowdown',
  outage: 'an outage',
};

export function statementOf(finding: Finding, words: SubjectWords): Statement {
  if (finding.type === 'slowdown') return slowdownStatement(finding, words);
  if (finding.type === 'outage') return outageStatement(finding, words);
  const { value, detail } =
    finding.type === 'failed-requests' ? failedRequests(finding, words) : harmedRuns(finding, words);
  return { label: capitalize(FINDING_NAMES[finding.type]), value, detail, sentence: `${value} ${detail}.` };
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
  const { type, total, worst, configuration, longestS } = finding;
  const value = total.runs > 1 ? `${countText(total.hit)} of ${countText(total.runs)} runs` : 'One run';
  const where = words.where(configuration);
  const link = worst.hit < total.hit ? ', including' : ':';
  const ofWorst = where && worst.runs < total.runs ? `${link} ${runsText(worst)}` : '';
  const seconds = numberText(SECONDS, { value: longestS, isBound: false });
  const length = `, after ${worst.hit > 1 ? 'up to ' : ''}${seconds} s of outage`;
  return {
    value,
    detail: outcomeOf(finding) + ofWorst + where + (type === 'no-recovery' && longestS > 0 ? length : ''),
  };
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
