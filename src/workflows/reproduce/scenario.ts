// Plans `reproduce` for a scenario file.

import { faultColumns } from '../../../collect/planning/fault-columns.js';
import { isLeaderLoss, planFaults } from '../../../collect/planning/plan-faults.js';
import { loadScenario } from '../../../collect/reading/read-scenario.js';
import type { Scenario } from '../../../collect/reading/scenario.js';
import { UserError } from '../../common/errors.js';
import type { PlanOptions, ReproductionPlan } from './plan-types.js';
import { type Systems, systemsPlan } from './study.js';

/** As in `collect`. */
const DEFAULT_DURATION_S = 30;
const DEFAULT_TRIALS = 3;

export function planScenario(
  path: string,
  systems: Systems,
  options: PlanOptions,
): Omit<ReproductionPlan, 'name' | 'runtime'> {
  if (options.faults || options.kind || options.writeSeconds)
    throw new UserError(
      `${path} is a scenario, which states its own faults and workload: leave out --faults, --kind and --write-seconds`,
    );
  const stackNodes = Object.values(systems.stacks).flatMap(({ description }) => description.nodes);
  const scenario = loadScenario(path, undefined, stackNodes);
  const faults = [...new Set(scenario.faults.map(({ kind }) => kind))];
  const durationS = options.duration ?? DEFAULT_DURATION_S;
  return {
    title: scenario.title,
    systems,
    scenarios: [],
    faults,
    notes: [],
    mainFigure: mainFigureOf(scenario, durationS),
    campaign(possible, existing) {
      const impossible = faults.filter((kind) => !possible.faults.includes(kind));
      if (impossible.length > 0)
        throw new UserError(
          `${path} needs ${impossible.join(' and ')}, which cannot be injected here: see above`,
        );
      const trials = options.trials ?? existing?.blocks ?? DEFAULT_TRIALS;
      return { ...systemsPlan(systems), scenarios: [path], addsBaselines: true, trials, durationS };
    },
  };
}

/** A fault that ends, or that causes an outage, is best seen over time. Several request rates ask for latency by load. */
function mainFigureOf(scenario: Scenario, durationS: number): string | undefined {
  const plans = planFaults(scenario, durationS);
  const faults = plans.flatMap((plan) => plan.faults);
  if (faults.some((fault) => fault.liftAtS !== null || isLeaderLoss(fault))) return 'timeline';
  const [role, otherRole] = new Set(plans.map((plan) => faultColumns(plan.faults).target_role));
  const hasLoads = scenario.workers.length > 1 || [scenario.client?.rate].flat().length > 1;
  return hasLoads && !otherRole ? `${role}-latency` : undefined;
}
