import { systemLabels } from '../../format/labels.js';
import { faultOnRole, formatEvidence, formatRoleAndFault, round } from '../../format/phrases.js';
import { keepOneDatabase } from '../../results/core/run-filters.js';
import { isBelowLimit, trials } from '../../results/derived/counted-runs.js';
import { type Evidence, evidenceByRun } from '../../results/derived/evidence.js';
import { isRestart, type NodeUse, nodeUse } from '../../results/runs/node-use.js';
import { type RunDetails, runByName, typicalRun } from '../../results/runs/run.js';
import { isStack } from '../../vocabulary/databases.js';
import { confirmsFault, EVIDENCE_METRICS } from '../../vocabulary/evidence.js';
import { FAULT_KINDS, faultDescription } from '../../vocabulary/faults.js';
import { MB } from '../../vocabulary/node-measures.js';
import { figure, MissingData, orEmpty, type Plot, type Queryable, type Spec } from '../parts/figure.js';
import { PERCENT_LABEL, plotHeading, styleEncoding } from '../parts/layout/axis.js';
import { layersWithRows } from '../parts/layout/layers.js';
import { fewestTicks } from '../parts/layout/ticks.js';
import { faultWindowLayer, secondsAxis } from '../parts/single-run/run.js';
import { type CaptionParts, captionsFrom, sentences } from '../parts/text/captions.js';

/** Keeps the highest line clear of the top of its panel. */
const HEADROOM = 1.15;

const ROLE_COLOURS: Readonly<Record<string, string>> = { leader: '$second', follower: '$strong' };

interface RunUse {
  run: RunDetails;
  use: NodeUse[];
  evidence: readonly Evidence[];
}

export default figure<RunUse>({
  name: 'evidence',
  order: 170,
  title: 'Resource use of each node during a run',
  question: 'Did each fault take effect on the node that it was meant for?',
  ofRun: true,
  query: async (data, { run: name }) => {
    const run = name ? await runByName(data, name) : await chooseRun(data);
    const evidence = (await evidenceByRun(data)).get(run.run_id) ?? [];
    const use = await nodeUse(data, run);
    if (use.length === 0) throw new MissingData(`no measurements of CPU and memory in run ${run.run_id}`);
    if (use.every((one) => one.cpu_cores === null))
      throw new MissingData(`too few samples of run ${run.run_id} to tell how much CPU its nodes used`);
    return { run, use, evidence };
  },
  spec: ({ run, use }) => spec(run, use),
  ...captionsFrom(caption),
});

const headingOf = (run: RunDetails) => `${formatRoleAndFault(run)}${run.window ? ' (shaded)' : ''}`;

function caption({ run, use, evidence }: RunUse): CaptionParts {
  const confirmation = run.fault_confirmed && evidence.find(confirmsFault);
  const beside = evidence.filter(({ metric }) => EVIDENCE_METRICS[metric].isOnlyTold);
  const system = systemLabels([run])(run);
  const hasClient = use.some(({ node }) => node === 'client');
  return {
    subject: `CPU and memory use of each node${hasClient ? ' and the client' : ''} during one run.`,
    method: {
      full: sentences(system && `System: ${system}.`, `${faultOnRole(run)}${run.window ? ' (shaded)' : ''}.`),
      brief: '',
    },
    findings:
      confirmation && faultDescription(run.fault)?.endsProcess
        ? ['A node’s line stops when its process ends.']
        : [],
    details: [
      `Run: ${run.run_id}.`,
      confirmation
        ? `The fault took effect: ${[confirmation, ...beside].map(formatEvidence).join('; ')}.`
        : '',
    ],
    notes: [],
    choices: {},
  };
}

/** A run needs this long before its fault, to show what the fault changed. */
const MIN_LEAD_S = 2;
const LIMITS = FAULT_KINDS.filter((kind) => kind.endsWith('-limit'));

/** Chooses a run with a fault. If the typical run has its fault from the start, prefers a later fault that shows in the use of CPU or memory. */
async function chooseRun(data: Queryable): Promise<RunDetails> {
  const typical = await typicalRunWithFault(data);
  if ((typical.inject_at_s ?? 0) >= MIN_LEAD_S) return typical;
  const later = keepOneDatabase(await trials(data)).filter(
    (run) => run.from_s >= MIN_LEAD_S && !isBelowLimit(run),
  );
  const onUse = later.filter(({ fault }) => /^(cpu|memory)-/.test(fault));
  const candidates =
    onUse.length > 0 ? onUse : later.filter(({ fault }) => faultDescription(fault)?.endsProcess);
  const best = candidates.find(({ target_role }) => target_role === 'leader') ?? candidates[0];
  if (!best) return typical;
  const run = await runByName(data, best.run_id);
  return (await nodeUse(data, run)).length > 0 ? run : typical;
}

/** Prefers a CPU limit or a memory limit, and then a fault on a follower. */
async function typicalRunWithFault(data: Queryable): Promise<RunDetails> {
  for (const kinds of [LIMITS, FAULT_KINDS])
    for (const role of ['follower', 'leader', 'newcomer', 'several', 'node']) {
      const [run] = await orEmpty(typicalRun(data, kinds, role).then((one) => [one]));
      if (run) return run;
    }
  throw new MissingData('no usable run with a fault that was measured');
}

function nodeStyles(run: RunDetails) {
  // the samples of a stack also have services that are no nodes, such as sentinels
  const others = isStack(run) ? 'other services' : 'nodes without a fault';
  return {
    target: {
      name: 'node with the fault',
      colour: ROLE_COLOURS[run.target_role] ?? '$third',
      dash: [],
      width: 3.5,
    },
    others: { name: others, colour: '$muted', dash: [], width: 0.7 },
    client: { name: 'client', colour: '$ink', dash: [2, 2], width: 1 },
  };
}

function spec(run: RunDetails, use: readonly NodeUse[]): Spec {
  const groups = nodeStyles(run);
  const targets = run.target_node?.split(';') ?? [];
  const groupOf = (node: string) => (targets.includes(node) ? 'target' : node === 'client' ? node : 'others');
  const values = use.map(({ node, ...one }, i) => ({
    node,
    time: round(one.time_s),
    who: groups[groupOf(node)].name,
    cpu: round(one.cpu_cores),
    throttled: round(one.throttled),
    memory: one.memory_bytes === null || isRestart(use, i) ? null : round(one.memory_bytes / MB),
  }));
  const styles = Object.values(groups).filter(({ name }) => values.some(({ who }) => who === name));
  const widths = styleEncoding('who', styles, 'width');
  // a line through one sample is invisible
  const hasNoLine = new Set(use.map(({ node }) => node)).size === use.length;
  const plot = (
    field: 'cpu' | 'throttled' | 'memory',
    title: string,
    axis: object,
    atBottom: boolean,
  ): Plot => {
    const x = {
      ...secondsAxis(run, atBottom),
      field: 'time',
      title: atBottom ? 'Time since the start of the workload' : null,
    };
    const top = values.reduce((most, row) => Math.max(most, row[field] ?? 0), 0) || 1;
    return {
      height: 68,
      layer: layersWithRows([
        faultWindowLayer(run, x),
        {
          data: { values },
          mark: {
            type: 'line',
            invalid: 'break-paths-show-path-domains',
            ...(hasNoLine && { point: true }),
          },
          encoding: {
            x,
            y: {
              field,
              type: 'quantitative',
              title,
              axis: { values: fewestTicks({ domain: [0, top], isLog: false }), ...axis },
              scale: { domainMin: 0, domainMax: HEADROOM * top, nice: false },
            },
            detail: { field: 'node' },
            color: styleEncoding('who', styles, 'colour'),
            strokeDash: styleEncoding('who', styles, 'dash'),
            strokeWidth: { ...widths, type: 'ordinal', scale: { ...widths.scale, type: 'ordinal' } },
          },
        },
      ]),
    };
  };
  return {
    title: plotHeading(headingOf(run)),
    spacing: 8,
    vconcat: [
      plot('cpu', 'CPU used (cores)', { format: '.6~r' }, false),
      // the plot of throttling would be empty without a CPU limit
      ...(use.some(({ throttled }) => throttled)
        ? [plot('throttled', 'Time throttled by the CPU limit', { labelExpr: PERCENT_LABEL }, false)]
        : []),
      plot('memory', 'Memory (MB)', { format: ',.6~r' }, true),
    ],
    resolve: { scale: { x: 'shared', color: 'shared' } },
  };
}
