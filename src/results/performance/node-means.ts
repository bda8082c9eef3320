import { groupBy } from '../../common/group.js';
import { isStack } from '../../vocabulary/databases.js';
import type { NodeMeasure } from '../../vocabulary/node-measures.js';
import { type Estimate, meanEstimate, meanOf } from '../core/interval.js';
import type { Queryable } from '../core/query.js';
import { firstLeader, nodeLines } from '../runs/node-use.js';
import type { ConfigurationSummary } from './summaries.js';

/**
 * The mean over the trials for each node: of its highest memory, or of its mean rate. Nodes go by their role, because each run may have
 * another leader. A stack may have services that are no followers, so only its leader does.
 */
export async function nodeMeans(
  data: Queryable,
  summary: ConfigurationSummary,
  measure: NodeMeasure,
): Promise<Map<string, Estimate>> {
  const ofTrials: { name: string; value: number }[] = [];
  for (const { run_id } of summary.rows) {
    const leader = await firstLeader(data, run_id);
    let followers = 0;
    for (const { node, points } of await nodeLines(data, run_id, measure)) {
      const values = points.flatMap((point) => point.value ?? []);
      const value = measure === 'memory' ? Math.max(...values) : meanOf(values);
      if (node === leader) ofTrials.unshift({ name: 'Leader', value });
      else if (leader && !isStack(summary)) ofTrials.push({ name: `Follower ${++followers}`, value });
      else ofTrials.push({ name: node, value });
    }
  }
  const byName = groupBy(ofTrials, ({ name }) => name);
  return new Map([...byName].map(([name, own]) => [name, meanEstimate(own.map(({ value }) => value))]));
}
