import { UserError } from '../../common/errors.js';
import type { Row } from '../../dataset/schema.js';
import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { EXPECTED_MODEL } from '../../vocabulary/models.js';
import { isClientWorkload, OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import type { Candidate, CandidateFault } from './reduce.js';

/** Rebuilds the scenario and duration of a run, as the first candidate for `reduce` to try. @throws UserError for a run of the 2022 benchmark */
export function candidateOf(run: Row<'runs'>): Candidate {
  if (!isClientWorkload(run.workload) || run.client_settings === null || run.workers === null) {
    throw new UserError(
      `${run.run_id} was made with ${run.workload === OWN_WORKLOAD ? 'a load of its own' : 'the 2022 benchmark'}. --reduce needs a run with another workload, such as registers`,
    );
  }
  // the stored policy kine means kine-2023, whereas kine in a scenario means the newest
  const settings = run.client_settings.replace('"policy":"kine"', '"policy":"kine-2023"');
  const client = JSON.parse(settings) as Record<string, unknown>;
  if (client['value_bytes']) client['padding'] ??= 'constant';
  const faults = faultsOf(run);
  return {
    durationS: run.duration_s,
    scenario: {
      title: `Reduced from ${run.run_id}`,
      question: `Does it show this error again: ${run.consistency_reason ?? 'not known'}?`,
      workload: run.workload,
      workers: run.workers,
      consistency: run.consistency_expected ?? EXPECTED_MODEL,
      client: { ...client, ...(run.offered_per_s === null ? {} : { rate: run.offered_per_s }) },
      nodes: { ...JSON.parse(run.node_settings ?? '{}'), address: run.node_address ?? 'stays' },
      ...(faults.length > 0 ? { faults } : {}),
    },
  };
}

function faultsOf(run: Row<'runs'>): CandidateFault[] {
  const { fault, target_role, target_node, severity, inject_at_s, lift_at_s } = run;
  if (fault === NO_FAULT) return [];
  // Recovers the scenario's target from the column `target_role`. The column usually holds the target itself, with two exceptions.
  // The target 'all' is stored as 'leader'. The target 'another' (a node that no earlier fault has hit) is stored as 'several'.
  const target = faultDescription(fault)?.hitsAll ? 'all' : target_role.replace('several', 'another');
  const singleFault = [{ kind: fault, target, node: target_node, severity, inject_at_s, lift_at_s }];
  const storedFaults: typeof singleFault = run.faults ? JSON.parse(run.faults) : singleFault;
  return storedFaults.map((one) => ({
    kind: one.kind,
    target: one.target === 'node' ? one.node! : one.target,
    inject_at: one.inject_at_s ?? 0,
    ...(one.severity === null ? {} : { severity: one.severity }),
    ...(one.lift_at_s === null ? {} : { lift_at: one.lift_at_s }),
  }));
}
