import type { Row } from '../dataset/schema.js';
import { EVIDENCE_METRICS, type EvidenceMetric } from '../vocabulary/evidence.js';

/** Returns the evidence of a run in the old format 1. Most faults have a sentence to parse, such as `… 12 packets dropped`. */
export function evidence1(
  run: Pick<Row<'runs'>, 'run_id' | 'fault' | 'target_node' | 'fault_confirmed' | 'failure'>,
  sentence: string | null,
  events: readonly Row<'events'>[],
  samples: readonly Row<'samples'>[],
): Row<'evidence'>[] {
  const node = run.target_node;
  if (run.fault_confirmed === null || node === null) return [];
  const row = (metric: EvidenceMetric, during: number, threshold: number, before: number | null = null) => {
    const { unit } = EVIDENCE_METRICS[metric];
    const measuredNode = metric === 'burner_cpu_time' ? 'host' : node;
    return [{ run_id: run.run_id, fault_no: 1, metric, node: measuredNode, before, during, threshold, unit }];
  };
  // the driver is the 2022 benchmark, which runs inside a node. A driver killed for memory therefore shows that the node's limit worked
  if (run.fault === 'memory-limit')
    return run.failure === 'killed_for_memory' ? row('memory_kills', 1, 1) : [];
  if (run.fault === 'cpu-limit') {
    const share = throttledShare(node, events, samples);
    return share === null ? [] : row('throttled_share', share, 0.05);
  }
  const [, during, before] = /wrote (\d+) kB\/s.*, (\d+) kB\/s before$/.exec(sentence ?? '') ?? [];
  // the threshold is half the rate before the fault
  if (during) return row('write_rate', Number(during) * 1000, Number(before) * 500, Number(before) * 1000);
  for (const [metric, pattern, threshold] of SENTENCE_PATTERNS) {
    const match = pattern.exec(sentence ?? '');
    if (match) return row(metric, Number(match[1] ?? 0), threshold);
  }
  return [];
}

const SENTENCE_PATTERNS: readonly [EvidenceMetric, RegExp, threshold: number][] = [
  ['burner_cpu_time', /burners used ([\d.]+) s/, 0.1],
  ['exit_code', /exited with (\d+)/, 0],
  ['cpu_time', /used no CPU time while frozen$/, 0],
  ['packets_dropped', /(\d+) packets dropped/, 1],
  ['packets_queued', /(\d+) packets had to wait/, 1],
  ['packets_delayed', /(\d+) packets sent/, 1],
];

/** Returns the share of the fault's time in which the CPU limit throttled a node. */
function throttledShare(
  node: string,
  events: readonly Row<'events'>[],
  samples: readonly Row<'samples'>[],
): number | null {
  const timeOf = (event: string) => events.find((one) => one.event === event)?.time_ns;
  const from = timeOf('fault_injected');
  const to = timeOf('fault_lifted') ?? timeOf('workload_ended') ?? events.at(-1)?.time_ns;
  if (from === undefined || to === undefined || to <= from) return null;
  const throttled = samples
    .filter((one) => one.node === node && one.time_ns >= from && one.time_ns <= to)
    .flatMap(({ cpu_throttled_ns: ns }) => (ns === null ? [] : Number(ns)));
  return throttled.length < 2 ? null : (Math.max(...throttled) - Math.min(...throttled)) / Number(to - from);
}
