import { uncapitalize } from '../../src/common/capitalize.js';
import { counted } from '../../src/common/counted.js';
import { groupBy } from '../../src/common/group.js';
import { FAULTS, NO_EFFECT_SEEN, severityWords } from '../../src/vocabulary/faults.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { ownFaultOf, type PlannedFault, type PlannedRun } from '../model/planned-run.js';
import { systemOf } from '../model/system.js';
import type { Findings } from '../run/findings.js';
import type { MeasuredRun } from '../study/measure-clusters.js';

/** Says in a few words what happened in a run: `leader raft1 killed, confirmed`. A run that needs a closer look is named. */
export function describeRun(run: PlannedRun, findings: Findings): string {
  const { status, status_reason, fault_confirmed, target_node } = findings;
  if (status === 'failed') return `${run.run_id} FAILED: ${status_reason}`;
  if (run.faults.length === 0)
    return `${prefixOf(run)}${run.calibrates ? 'capacity measured' : 'no fault'}, ${describeLoad(run)}`;
  const own = ownFaultOf(run);
  if (own && fault_confirmed === null) return `${prefixOf(run)}${own.label}, ${NO_EFFECT_SEEN}`;
  const failsHost =
    run.nodeSettings?.address === 'goes' && run.faults.every(({ kind }) => FAULTS[kind].hostLabel);
  const what = `${prefixOf(run)}${own ? own.label + (run.stack!.hasLeader ? ` (${target_node})` : '') : describeHits(run.faults, target_node)}${failsHost ? ' with its host' : ''}`;
  if (fault_confirmed) return `${what}, confirmed`;
  return `${what}, NOT CONFIRMED in ${run.run_id}: ${status_reason ?? 'no measurement shows that it took effect'}`;
}

/** Gives the throughput of a study's run: `no-fault, 9 workers: about 5,100 reads/s`. It includes the warm-up, unlike the dataset. */
export function describeRates({ configuration, slices, failure }: MeasuredRun): string {
  const subject = `${configuration.name}, ${counted(configuration.workers, 'worker')}`;
  if (failure) return `FAILED ${subject}: ${failure.reason}`;
  const rates = Array.from(
    groupBy(slices, ({ kind }) => kind),
    ([kind, ofKind]) => {
      const succeeded = ofKind.reduce((sum, { report }) => sum + report.ok, 0);
      const seconds = ofKind.reduce((sum, { report }) => sum + report.end_ns - report.start_ns, 0) / 1e9;
      const perS = (succeeded / seconds).toLocaleString('en-US', { maximumSignificantDigits: 2 });
      return `${perS} ${kind === 'mixed' ? 'request' : kind}s/s`;
    },
  );
  return `${subject}: about ${rates.join(' and ')}`;
}

function prefixOf(run: PlannedRun): string {
  if (run.release === DEFAULT_RELEASE && !run.combination) return '';
  const { label, debian } = systemOf(run);
  return `${label}${debian === null || debian === DEFAULT_RELEASE ? '' : ` (${debian})`}: `;
}

function describeLoad({ client, workers }: PlannedRun): string {
  if (client?.arrivals !== 'open') return counted(workers, 'worker');
  return typeof client.rate === 'number' ? `${client.rate} requests/s` : `${client.rate} of capacity`;
}

/** `nodes` has each node that was hit only once, so it tells the node of a fault only if there is just one node. */
function describeHits(faults: readonly PlannedFault[], nodes: string | null): string {
  const hits = groupBy(faults, (one) => `${one.kind} ${one.severity}`);
  const words = [...hits.values()].map((same) => {
    const { kind, target, severity, unit } = same[0]!;
    const amount = severityWords({ fault: kind, severity, severity_unit: unit });
    const { label, done = `with ${uncapitalize(label)}${amount && ', %s'}` } = FAULTS[kind];
    const isOneNode = same.slice(1).every((one) => one.target === 'same');
    const name = nodes && target !== 'all' && !nodes.includes(';') ? ` ${nodes}` : '';
    const who = isOneNode ? `${TARGET_WORDS[target] ?? target}${name}` : counted(same.length, 'node');
    return `${who} ${done.replace('%s', amount)}${isOneNode && same.length > 1 ? ` ${same.length} times` : ''}`;
  });
  return words.join(' and ');
}

const TARGET_WORDS: Partial<Record<PlannedFault['target'], string>> = {
  all: 'all nodes',
  another: 'another node',
  'another-follower': 'another follower',
  newcomer: 'new node',
  same: 'the same node',
};
