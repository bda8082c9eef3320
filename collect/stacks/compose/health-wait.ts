// The engine runs a health check for the first time after a whole interval, and a study needs that interval to be long. Each of its many
// clusters would wait for so long. So the toolkit runs the check itself, and only until it has passed.

import type { Engine } from '../../docker/api.js';
import { pollUntil } from '../../observe/clock.js';
import type { Service } from './config.js';

type Services = Readonly<Record<string, Service>>;

const dependenciesOf = (service: Service | undefined) => Object.entries(service?.depends_on ?? {});
const awaitedBy = (service: Service | undefined): string[] =>
  dependenciesOf(service).flatMap(([name, { condition }]) => (condition === 'service_healthy' ? name : []));

/**
 * Returns the services whose health others wait for, if they can all be started first. Otherwise it returns none, and Compose does the
 * waiting: starting in two steps would run a service twice that ends by itself.
 */
export function servicesToStartFirst(services: Services): string[] {
  const awaited = [...new Set(Object.values(services).flatMap(awaitedBy))];
  const areIndependent = awaited.every((name) =>
    dependenciesOf(services[name]).every(
      ([other, { condition }]) => awaited.includes(other) && condition === 'service_started',
    ),
  );
  return areIndependent ? awaited : [];
}

/** Compose then waits for no health check, and the engine runs none. The containers of `first` keep the command of theirs. */
export function withoutHealthWaits(services: Services, first: readonly string[]): Record<string, Service> {
  const changed = Object.entries(services).map(([name, service]) => {
    const started = awaitedBy(service).map((other) => [
      other,
      { ...service.depends_on?.[other], condition: 'service_started' },
    ]);
    const healthcheck = first.includes(name)
      ? { ...Object(service['healthcheck']), interval: '24h' }
      : { disable: true };
    return [
      name,
      { ...service, healthcheck, depends_on: { ...service.depends_on, ...Object.fromEntries(started) } },
    ];
  });
  return Object.fromEntries(changed);
}

interface Details {
  Config: { Healthcheck?: { Test?: string[] }; Shell?: string[] };
}

/** Returns whether the container's health check passed in time. */
export async function passesHealthCheck(
  engine: Engine,
  id: string,
  limits: { forMs: number; signal?: AbortSignal | undefined },
): Promise<boolean> {
  const { Config } = await engine.call<Details>('GET', `/containers/${id}/json`);
  const [form, ...command] = Config.Healthcheck?.Test ?? [];
  const Cmd = form === 'CMD-SHELL' ? [...(Config.Shell ?? ['/bin/sh', '-c']), ...command] : command;
  const check = async () => {
    const { Id } = await engine.call<{ Id: string }>('POST', `/containers/${id}/exec`, {
      Cmd,
      AttachStdout: true,
    });
    await engine.bytes('POST', `/exec/${Id}/start`, Buffer.from('{}'));
    return (await engine.call<{ ExitCode: number | null }>('GET', `/exec/${Id}/json`)).ExitCode === 0;
  };
  // the engine refuses while a container restarts
  const tryCheck = () =>
    check().catch((error: { status?: number }) => (error.status === 409 ? false : Promise.reject(error)));
  return (await pollUntil(tryCheck, { everyMs: 250, ...limits })) === true;
}
