import { isRate } from '../../results/findings/effects.js';
import type { Effect, Slowdown, Subject } from '../../results/findings/finding.js';
import { faultOf } from '../../results/findings/subjects.js';
import { PERCENTILE_LABELS } from '../../vocabulary/percentiles.js';
import { formatFailedRequests, formatSystemFailures } from '../failed-runs.js';
import { capitalize, isUnclear, joinWithCommas } from '../phrases.js';
import { formatRatio, formatRatioInterval, formatRatioValue, ratioUnitOf } from '../ratio.js';
import { againstPeers } from './peers.js';
import type { SubjectWords } from './subjects.js';
import type { Statement } from './tile.js';

const LATENCY_LABELS = { ...PERCENTILE_LABELS, mean_ms: 'mean latency' };

export function slowdownStatement(finding: Slowdown, words: SubjectWords): Statement {
  const { worst, peers, further, among, role } = finding;
  const subject = subjectOf(worst);
  const [target, details] = [words.target(subject), words.details(subject)];
  const outcome = words.inSystem(subject) + doubtAbout(worst) + againstPeers(worst, peers, peerValue, words);
  const rest = outcome + (further ? furtherWords(further, worst, words) : '');
  return {
    label: capitalize(among > 1 ? `worst ${target}` : target),
    value: ratioText(worst),
    detail: `${isRate(worst) ? 'of the' : 'the'} ${quantityOf(worst)}${details}${rest}`,
    sentence: `${among > 1 ? 'The worst' : 'A'} ${target}${details} ${effectWords(worst)}${rest}.`,
    role,
  };
}

/** A peak is of a whole curve, and not of its load. */
function subjectOf({ configuration, peaks }: Effect): Subject {
  return peaks ? { ...configuration, workers: null, rate: null } : configuration;
}

function ratioText({ ratio, metric }: Effect): string {
  return formatRatioValue(ratio, ratioUnitOf(metric));
}

function peerValue(peer: Effect): string {
  const { ratio, metric, configuration } = peer;
  const value = isUnclear(ratio) ? formatRatio(ratio, ratioUnitOf(metric)) : ratioText(peer);
  const failures = joinWithCommas(formatSystemFailures(configuration), formatFailedRequests(configuration));
  return failures ? `${value} (${failures})` : value;
}

function quantityOf({ metric, configuration: { kind }, peaks }: Effect): string {
  const type = kind === 'request' ? '' : `${kind} `;
  if (metric === 'served') return `offered ${kind}s served`;
  if (metric === 'throughput_per_s') return `${peaks ? 'peak ' : ''}${type}throughput`;
  return LATENCY_LABELS[metric].replace('latency', `${type}latency`);
}

export function effectWords(effect: Effect): string {
  const [ratio, quantity] = [ratioText(effect), quantityOf(effect)];
  return isRate(effect) ? `leaves ${ratio} of the ${quantity}` : `makes the ${quantity} ${ratio} as long`;
}

function doubtAbout({ ratio, metric, peaks }: Effect): string {
  const unit = ratioUnitOf(metric);
  const doubts = joinWithCommas(
    ratio.trials === 1 && 'one trial',
    ratio.trials > 1 && ratio.low === null && 'one trial of the baseline',
    isUnclear(ratio) && `inconclusive: the 95% confidence interval is ${formatRatioInterval(ratio, unit)}`,
    peaks?.unsaturated.length && 'at most, because the baseline was not saturated',
  );
  return doubts && ` (${doubts})`;
}

function furtherWords(further: Effect, worst: Effect, words: SubjectWords): string {
  const { configuration } = further;
  if (configuration.setting === worst.configuration.setting)
    return `, and ${effectWords(further)}${isUnclear(further.ratio) ? doubtAbout(further) : ''}`;
  const outcome = effectWords(further) + words.inSystem(configuration) + doubtAbout(further);
  const cause = faultOf(configuration) === faultOf(worst.configuration) ? 'the same fault' : 'another';
  return `; ${cause}${words.details(configuration)} ${outcome}`;
}
