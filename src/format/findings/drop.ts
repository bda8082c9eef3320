import { uncapitalize } from '../../common/capitalize.js';
import { counted } from '../../common/counted.js';
import { sumOf } from '../../results/core/interval.js';
import type { Subject, WorstDrop } from '../../results/findings/finding.js';
import type { Dip } from '../../results/outage/dips.js';
import { isLatency } from '../../results/outage/drops.js';
import { dipLengthText, dropRatioText } from '../drops.js';
import { capitalize, number } from '../phrases.js';
import { formatSeriesRate } from '../series.js';
import type { SubjectWords } from './subjects.js';
import type { Statement } from './tile.js';

export function dropStatement(
  finding: WorstDrop & { configuration: Subject },
  words: SubjectWords,
): Statement {
  const { drop, among, unit, configuration } = finding;
  const { quantity, kind, usual, deepest, others } = drop;
  const type = kind === 'request' ? '' : `${kind} `;
  const subject = {
    successes: `the ${type}success rate falls`,
    throughput: `${type}throughput falls`,
    latency: `${type}latency rises`,
    'tail latency': `${type}tail latency rises`,
  }[quantity];
  const levelText = (level: number) => {
    if (isLatency(quantity)) return `${number(1 / level)} ms`;
    return quantity === 'successes' ? `${number(100 * level)}%` : formatSeriesRate(level, unit);
  };
  const dipText = (dip: Dip) => `to ${levelText(dip.level)} for ${dipLengthText(dip)}`;
  const worst = deepest ? `, and ${dipText(deepest)}` : '';
  const othersS = number(sumOf(others.map(({ seconds }) => seconds)));
  const again =
    others.length > 0
      ? `, and ${counted(others.length, 'more time')} for ${othersS} s${others.length > 1 ? ' in all' : ''},`
      : '';
  const rank = among > 1 ? `; ${counted(among - 1, 'other run')} also had a drop` : '';
  const claim =
    `${subject} from ${levelText(usual)} ${dipText(drop)}${worst}${again}${words.where(configuration)}${rank}`.replace(
      /,(;|$)/,
      '$1',
    );
  return {
    label: isLatency(quantity) ? 'Slowdown' : 'Drop',
    value: dropRatioText(drop, deepest),
    detail: `of the earlier level: ${uncapitalize(claim)}`,
    sentence: `${capitalize(claim)}.`,
  };
}
