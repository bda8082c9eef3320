import type { Service } from './config.js';

/** A service that waits for another one's health starts up to this much later. */
const INTERVAL = '10s';
const SHORTER_INTERVAL = /^(\d(\.\d+)?s|\d{1,4}ms)$/;

/**
 * Makes health checks rare, and drops those for which no service waits. The engine starts a process for each, which takes the CPU for as
 * long as a slice lasts.
 */
export function withQuietHealthChecks(services: Readonly<Record<string, Service>>): Record<string, Service> {
  const isAwaited = (name: string) =>
    Object.values(services).some(({ depends_on }) => depends_on?.[name]?.condition === 'service_healthy');
  const quiet = Object.entries(services).map(([name, service]): [string, Service] => {
    const check = service['healthcheck'] as { interval?: string } | undefined;
    if (!isAwaited(name)) return [name, { ...service, healthcheck: { disable: true } }];
    const isFrequent = SHORTER_INTERVAL.test(check?.interval ?? '');
    return [name, isFrequent ? { ...service, healthcheck: { ...check, interval: INTERVAL } } : service];
  });
  return Object.fromEntries(quiet);
}
