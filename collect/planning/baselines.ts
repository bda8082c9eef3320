import { CONTROL_FAULT } from '../../src/vocabulary/faults.js';
import { nodeVariantsOf } from '../model/node-settings.js';
import type { Scenario } from '../reading/scenario.js';
import { nodeLabels } from './node-labels.js';

/**
 * Adds a baseline and a control, which have the scenario's loads, nodes, disks and length. As in a study, each combination of node
 * settings is labelled like a system of its own.
 */
export function withBaselines(scenario: Scenario): Scenario[] {
  return nodeVariantsOf(scenario.nodes).flatMap(({ nodes, stated, nameParts }) => {
    const label = nodeLabels(scenario.nodes ?? {}, stated, scenario.doAllVote).join(', ');
    const variant = {
      ...scenario,
      nodes,
      ...(label && { combination: { name: nameParts.join('-'), label } }),
    };
    if (scenario.faults.length === 0) return variant;
    const names = [scenario.name === 'no-fault' ? 'baseline' : 'no-fault', CONTROL_FAULT];
    return [variant, ...names.map((name) => ({ ...variant, name, omitsFaults: true, watch_return: false }))];
  });
}
