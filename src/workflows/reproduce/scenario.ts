// Plans `reproduce` for a scenario file.

import { dirname } from 'node:path';
import { stringify } from 'yaml';
import { loadScenario, parseStatedFields } from '../../../collect/reading/read-scenario.js';
import { sharedDefaults, sharedSchema } from '../../../collect/reading/shared-fields.js';
import { UserError } from '../../common/errors.js';
import { readText } from '../../common/read-text.js';
import type { PlanOptions, ReproductionPlan } from './plan-types.js';
import { readStudySystems, systemsPlan } from './study.js';

/** As in `collect`. */
const DEFAULT_DURATION_S = 30;

/** @param systemArgs replace the file's own systems */
export async function planScenario(
  path: string,
  systemArgs: readonly string[],
  options: PlanOptions,
): Promise<Omit<ReproductionPlan, 'name' | 'runtime'>> {
  if (options.faults || options.kind || options.writeSeconds)
    throw new UserError(
      `${path} is a scenario, which states its own faults and workload: leave out --faults, --kind and --write-seconds`,
    );
  const defaults = sharedDefaults();
  const stated = Object(parseStatedFields(readText(path), path));
  // the systems come first, because a fault may name their nodes. `loadScenario` reports a wrong value
  const fileSystems = sharedSchema.shape.systems.safeParse(stated.systems).data ?? defaults.systems;
  const [entries, folder] = systemArgs.length > 0 ? [systemArgs, '.'] : [fileSystems, dirname(path)];
  const systems = await readStudySystems(entries, folder);
  const stackNodes = Object.values(systems.stacks).flatMap(({ description }) => description.nodes);
  const scenario = loadScenario(path, undefined, stackNodes);
  const faults = [...new Set(scenario.faults.map(({ kind }) => kind))];
  const durationS = options.duration ?? scenario.duration ?? DEFAULT_DURATION_S;
  return {
    title: scenario.title,
    systems,
    scenarios: [],
    faults,
    notes: [],
    campaign(possible, existing) {
      const impossible = faults.filter((kind) => !possible.faults.includes(kind));
      if (impossible.length > 0)
        throw new UserError(
          `${path} needs ${impossible.join(' and ')}, which cannot be injected here: see above`,
        );
      const trials =
        options.trials ?? (Math.max(scenario.trials ?? 0, existing?.blocks ?? 0) || defaults.trials);
      const { name, workers } = scenario;
      const resolved = { name, ...stated, systems: entries, workers, trials, duration: durationS };
      const scenarioFile = `# To measure this scenario again: npm run reproduce -- study.yml\n${stringify(resolved)}`;
      return {
        ...systemsPlan(systems),
        scenarios: [path],
        scenarioFile,
        addsBaselines: true,
        trials,
        durationS,
      };
    },
  };
}
