import {
  describeDuration,
  faultOnRole,
  formatFaultVariant,
  joinWithCommas,
  labelOnRole,
  onTargets,
  round,
  targetOf,
} from '../../../format/phrases.js';
import { bySystem, systemKey } from '../../../results/derived/systems.js';
import {
  coversPartOfRun,
  type Distribution,
  hasCurve,
  tailComparison,
  tailRatio,
} from '../../../results/performance/latency-distributions.js';
import { ROLES, type Role, roleOf } from '../../../results/performance/order.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { FILLING_WORKLOAD } from '../../../vocabulary/workloads.js';
import { withBaselines } from '../faults/choice.js';
import { rowLabels } from '../faults/labels.js';
import { otherSetupsSentence } from '../faults/most-harmful.js';
import { type CaptionParts, caveats, failedRequests, sentences } from '../text/captions.js';
import { formatSharedSetup, setupSentence, systemLabel } from '../text/names.js';
import { joinSentences } from '../text/notes.js';
import { withoutRareWrites } from '../text/operation-types.js';
import { onlySystem, trialCount } from '../text/system-note.js';
import { CLEAR_TAIL_RATIO, type DistributionPlot } from './choice.js';

const ABOUT_RATIOS = /^The ratio uses/;

const OTHER_SECONDS =
  'The curve without a fault covers whole runs, the others only the fault’s window. Quoted latencies are both of that window.';

type Namer = (fault: ConfigurationSummary) => string;

export function distributionCaption(plot: DistributionPlot): CaptionParts {
  const { means, milder, available, choices } = plot;
  const drawn = withBaselines(means.filter(hasCurve));
  const labelOf = rowLabels(plot);
  const systemOf: Namer = (fault) =>
    bySystem(available.means).length > 1 ? systemLabel(fault, available.means, choices) : '';
  const nameOf: Namer = (fault) =>
    joinWithCommas(
      fault.baseline ? labelOnRole(labelOf(fault), targetOf(fault)) : labelOf(fault),
      systemOf(fault),
    );
  const hasTrials = drawn.some((distribution) => distribution.trials.length > 1);
  const trials = hasTrials ? `Geometric means of ${trialCount(drawn)}.` : 'One trial each.';
  const explainedTrials = trials.replace('Geometric means', 'Each quantile is the geometric mean');
  const allCaveats = (isComplete: boolean) =>
    caveats(drawn, nameOf, isComplete, ['p50_ms', 'p99_ms']).filter((caveat) => !ABOUT_RATIOS.test(caveat));
  const hasWindows = drawn.some(coversPartOfRun);
  const wholeRuns = hasWindows ? 'No fault: whole runs.' : '';
  const system = onlySystem(means, choices);
  const fillsStore = drawn.some(({ workload }) => workload === FILLING_WORKLOAD);
  return {
    subject: `Latency CDF of successful requests and its tail${milder.length > 0 ? ', at one level of each fault' : ''}.`,
    method: {
      full: sentences(
        setupSentence(drawn, choices),
        explainedTrials,
        fillsStore && 'The phase that fills the store counts too.',
      ),
      trials: sentences(explainedTrials, wholeRuns),
      brief: sentences(
        joinSentences([joinWithCommas(system, formatSharedSetup(drawn, choices).load), trials]),
        wholeRuns,
      ),
      shorter: [
        sentences(joinSentences([system, trials]), wholeRuns),
        joinSentences([system, wholeRuns]),
        trials,
      ],
    },
    failures: failedRequests(drawn, nameOf),
    findings: ROLES.map((role) => findingOn(role, plot, nameOf)),
    notes: allCaveats(false),
    details: [
      milder.length > 0 ? 'It is the level that raises p99 most, where any level doubles it.' : '',
      hasWindows ? OTHER_SECONDS : '',
      ...allCaveats(true),
      'A tail ends where a trial has too few requests.',
      ...omissions(plot, systemOf),
    ],
    choices,
  };
}

function findingOn(role: Role, { means }: DistributionPlot, nameOf: Namer): string {
  const faults = means.filter((fault) => roleOf(fault) === role);
  const [worst] = faults.toSorted((a, b) => tailRatio(b) - tailRatio(a));
  const tail = worst && tailComparison(worst);
  if (!tail) return '';
  if (tailRatio(worst) >= CLEAR_TAIL_RATIO) {
    const quantile = tail.share > 0 ? `p${round(100 * tail.share, 2)}` : 'minimum';
    return `${nameOf(worst)}: ${quantile} ${worst.kind} latency rises from ${describeDuration(tail.baselineMs)} to ${describeDuration(tail.ms)}.`;
  }
  const areAllKnown = faults.every((fault) => tailComparison(fault)?.share === 0.99);
  return areAllKnown ? `No fault shown ${onTargets(faults)} doubles p99.` : '';
}

function omissions(
  { means, milder, unusable, available, choices }: DistributionPlot,
  systemOf: Namer,
): string[] {
  const typeOf = (fault: ConfigurationSummary) =>
    [systemKey(fault), roleOf(fault), formatFaultVariant(fault)].join();
  const drawnTypes = new Set(means.map(typeOf));
  const withoutRoom = milder.filter((fault) => !drawnTypes.has(typeOf(fault)));
  const list = (reason: string, faults: readonly Distribution[], nameOf: Namer) => {
    const names = new Set(faults.map((fault) => joinWithCommas(nameOf(fault), systemOf(fault))));
    return names.size > 0 ? `Not drawn, ${reason}: ${[...names].join('; ')}.` : '';
  };
  const hasRareWrites = !choices.kind && withoutRareWrites(available.means).length < available.means.length;
  return [
    list('for lack of room', withoutRoom, (fault) => labelOnRole(formatFaultVariant(fault), targetOf(fault))),
    otherSetupsSentence(means, milder),
    list(
      'for lack of a baseline with the same load',
      unusable.filter(({ baseline }) => !baseline),
      (fault) => joinWithCommas(faultOnRole(fault), drawnTypes.has(typeOf(fault)) && 'at another load'),
    ),
    list(
      'for lack of representative latencies',
      unusable.filter(({ baseline }) => baseline),
      (fault) => `${faultOnRole(fault)}, ${fault.kind}s`,
    ),
    hasRareWrites ? 'The few writes of a read workload are not drawn.' : '',
  ];
}
