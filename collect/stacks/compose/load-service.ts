import type { Config, Service } from './config.js';
import { neededBy, replicasOf, serviceIn } from './select.js';

/** What a run asks of a stack's own load. */
export interface LoadOrder {
  readonly durationS: number;
  readonly ratePerS: number | null;
  readonly workers: number;
}

/** Returns why a service cannot be started alone, after all others, and out of the faults' reach. */
export function* loadRefusals({ services }: Config, name: string): Generator<string> {
  const load = services[name]!;
  if (replicasOf(load) !== 1) yield `services.${name}: the load is one container, so leave out its replicas`;
  if (load.network_mode === 'none' || serviceIn(load.network_mode))
    yield `services.${name}.network_mode: the load needs a network of its own, which no fault hits`;
  for (const [other, service] of Object.entries(services))
    if (neededBy(service).includes(name) || name in (service.depends_on ?? {}))
      yield `services.${other}: needs ${name}, but the load only starts when all other services are ready`;
}

/** Returns the service of the load as a run has it. A restart by Docker would overwrite its files, and hide that it has ended. */
export function withOrder(service: Service, { durationS, ratePerS, workers }: LoadOrder): Service {
  const environment = {
    ...service.environment,
    LOAD_DURATION_S: String(Math.ceil(durationS)),
    LOAD_RATE: String(ratePerS),
    LOAD_WORKERS: String(workers),
  };
  const deploy = service.deploy && { ...service.deploy, restart_policy: undefined };
  return { ...service, environment, restart: 'no', deploy };
}
