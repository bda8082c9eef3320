import type { Row } from '../../dataset/schema.js';
import { formatSomeLost, formatTrials } from '../../format/impact.js';
import { softwareLabels, systemLabels } from '../../format/labels.js';
import { formatOutageOrGap, formatSickness, NO_LONG_OUTAGE } from '../../format/outage.js';
import { describeDuration, faultOnRole, formatRoleAndFault, joinWithCommas } from '../../format/phrases.js';
import { orEmpty, type Queryable } from '../../results/core/query.js';
import { isStated } from '../../results/core/run-filters.js';
import { impactByRun, type RunImpact, worstRunFirst } from '../../results/derived/impacts.js';
import { exampleRuns } from '../../results/runs/examples.js';
import { lostWritePoints, type RequestPoint, requestPoints } from '../../results/runs/request-points.js';
import { allRuns, type RunDetails, runByName, splitRunNames } from '../../results/runs/run.js';
import { databaseKey } from '../../vocabulary/databases.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { hasFlag } from '../../vocabulary/flags.js';
import { type Choices, choicesIn } from '../parts/choices.js';
import { COLUMN_PX, captionsOf, type FigureOptions, figure, type Spec } from '../parts/figure.js';
import { contentWidth, stackSpec } from '../parts/layout/layout.js';
import {
  hasFailed,
  MAX_STACKED_RUNS,
  NO_SUCCESS,
  requestStrips,
} from '../parts/single-run/request-panels.js';
import { type CaptionParts, captionsFrom, sentences } from '../parts/text/captions.js';
import { formatNoFault } from '../parts/timeline/text.js';

interface Outcome {
  run: Row<'runs'>;
  /** Null for a run that failed. */
  impact: RunImpact | null;
}

interface RunRequests extends Outcome {
  run: RunDetails;
  points: RequestPoint[];
  lost: RequestPoint[];
  /** The worst run of the dataset, if this run is drawn in its place. */
  standsFor: Outcome | null;
}

interface RequestPlot {
  runs: RunRequests[];
  /** Whether the dataset has other runs, and whether the user chose among them. */
  selection: 'only' | 'named' | 'examples';
  choices: Choices;
}

/** A shorter time without an answer is not told, because it also occurs without a fault. */
const MIN_GAP_S = 0.5;

const everyRequest = figure<RequestPlot>({
  name: 'every-request',
  order: 10,
  title: 'Latency of every request',
  question: 'How long do requests take while a node is slow or lost?',
  ofRun: true,
  namesDatabase: true,
  query,
  isWide: ({ runs }) => runs.length > MAX_STACKED_RUNS,
  spec,
  ...captionsFrom(caption),
});

export default everyRequest;

/** What the runs of the figure cost their clients, in sentences. */
export async function exampleFindings(data: Queryable): Promise<string> {
  const plot = (await everyRequest.query(data, {})) as RequestPlot;
  return captionsOf({ caption: () => findings(plot.runs) }, plot).long;
}

async function query(data: Queryable, options: FigureOptions): Promise<RequestPlot> {
  const ids = options.run
    ? await splitRunNames(data, options.run)
    : (await exampleRuns(data)).runs.map(({ run_id }) => run_id);
  const [examples] = await orEmpty(Promise.all([exampleRuns(data)]));
  const impacts = await impactByRun(data);
  const outcomeOf = <R extends Row<'runs'>>(run: R) => ({ run, impact: impacts.get(run.run_id) ?? null });
  const runs = await Promise.all(
    ids.map(async (id) => {
      const { run, impact } = outcomeOf(await runByName(data, id));
      const standsIn = examples && id === examples.main.run_id && id !== examples.worst.run_id;
      return {
        run,
        impact,
        points: await requestPoints(data, run),
        lost: impact?.lost_writes ? await lostWritePoints(data, run) : [],
        standsFor: standsIn ? outcomeOf(examples.worst) : null,
      };
    }),
  );
  const selection = options.run ? 'named' : 'examples';
  return {
    runs,
    selection: (await allRuns(data)).length === 1 ? 'only' : selection,
    choices: choicesIn(options),
  };
}

function spec(plot: RequestPlot, widthPx = COLUMN_PX): Spec {
  const systemOf = differingSystems(plot.runs);
  const panels = plot.runs.map((requests) => {
    const { run } = requests;
    const which = run.source === 'imported' ? run.run_id : `trial\u00a0${run.trial}`;
    const name = joinWithCommas(
      formatNoFault(run) ?? formatRoleAndFault(run),
      plot.selection !== 'only' && which,
    );
    return { ...requests, headings: [systemOf(run), name], outcome: costWords(requests).join(', ') };
  });
  return stackSpec(requestStrips(panels, contentWidth(widthPx)), '', caption(plot), widthPx);
}

function caption(plot: RequestPlot): CaptionParts {
  const runs = plot.runs.map(({ run }) => run);
  const [system, otherSystem] = new Set(runs.map(systemLabels(runs)));
  const which = selectionSentence(plot);
  const systemSentence = system && !otherSystem && `${system}.`;
  const isBinned = plot.runs.some(({ points }) => points.some(({ kind }) => kind === null));
  const isTimed = runs.some((run) => !hasFlag(run, 'no_latency'));
  return {
    subject: `${isTimed ? 'Latency' : 'Outcome'} of requests, by their start time.`,
    method: {
      full: which,
      brief: sentences(systemSentence, which),
      shorter: [sentences(systemSentence, 'Single runs.'), which],
    },
    findings: [findings(plot.runs)],
    notes: [isBinned ? 'Rows of dots are histogram bins.' : 'Dense regions are thinned.'],
    choices: plot.choices,
  };
}

function selectionSentence({ runs, selection }: RequestPlot): string {
  if (selection !== 'examples' || runs.every(({ run }) => run.fault === NO_FAULT))
    return runs.length > 1 ? 'One run per panel.' : 'One run.';
  const worst = runs.some(({ standsFor }) => standsFor) ? 'one of the worst' : 'the worst';
  if (new Set(runs.map(({ run }) => databaseKey(run))).size > 1)
    return 'For each system, one of its worst runs.';
  return runs.length > 1 ? `Single runs; the last is ${worst}.` : `One run: ${worst}.`;
}

function findings(all: readonly RunRequests[]): string {
  const systemOf = differingSystems(all);
  const nameOf = ({ run }: Outcome) =>
    joinWithCommas(formatNoFault(run) ?? faultOnRole(run), isStated(run) && 'as stated', systemOf(run));
  const sentence = (one: RunRequests) =>
    `${nameOf(one)}: ${costWords(one).join(', ')} in ${formatTrials(1)}.`;
  const worst = all
    .toReversed()
    .sort((a, b) => (a.impact && b.impact ? worstRunFirst(a.impact, b.impact) : 0))[0]!;
  const { standsFor } = all.find((one) => one.standsFor) ?? worst;
  const undrawn = standsFor && outcomeWords(standsFor).join(', ');
  if (undrawn && undrawn !== costWords(worst).join(', ')) {
    const first = `${nameOf(standsFor)}: ${undrawn} in the worst run`;
    return nameOf(standsFor) === nameOf(worst)
      ? `${first}; ${costWords(worst).join(', ')} in the one run that is drawn.`
      : `${first}, which is not drawn. ${sentence(worst)}`;
  }
  const follower = all.find((one) => one !== worst && one.run.target_role === 'follower');
  return [worst, ...(follower ? [follower] : [])].map(sentence).join(' ');
}

/** Returns a function that names the database and the release of a run, as far as the runs differ in them. */
function differingSystems(all: readonly RunRequests[]): (run: Row<'runs'>) => string {
  const runs = all.flatMap(({ run, standsFor }) => (standsFor ? [run, standsFor.run] : [run]));
  return softwareLabels(runs);
}

/** Returns `509 writes lost` and `down for 5.4 s`, as far as there is something to tell. */
function outcomeWords({ impact }: Outcome): string[] {
  if (!impact) return [];
  const isFelt =
    impact.recovered === false ||
    (impact.disruption_s === null ? impact.longest_gap_s! >= MIN_GAP_S : impact.disruption_s > 0);
  return [formatSomeLost([impact]), isFelt && formatOutageOrGap(impact), formatSickness(impact)].flatMap(
    (words) => words || [],
  );
}

/** Describes what a run cost its clients: its outcome, or else `responses within 65 ms`. */
function costWords(one: RunRequests): string[] {
  const outcome = outcomeWords(one);
  const isSpared = one.run.fault !== NO_FAULT && one.impact?.disruption_s === 0;
  if (outcome.length > 0) return isSpared && one.impact?.recovered ? [...outcome, NO_LONG_OUTAGE] : outcome;
  if (one.points.every(hasFailed)) return [NO_SUCCESS];
  const slowest = Math.max(0, ...one.points.map(({ wait_ms }) => wait_ms ?? 0));
  return [
    ...(isSpared ? [NO_LONG_OUTAGE] : []),
    hasFlag(one.run, 'no_latency') ? 'latency not measured' : `responses within ${describeDuration(slowest)}`,
    ...(one.points.some(hasFailed) ? ['some fail'] : []),
  ];
}
