import { UserError } from '../../../src/common/errors.js';
import type { Engine } from '../../docker/api.js';
import { pollUntil } from '../../observe/clock.js';
import type { Copy } from '../compose/copy.js';
import type { StackCompose } from '../compose/read.js';

interface State {
  Running: boolean;
  ExitCode: number;
  Health?: { Status: string; Log: { Output: string }[] | null };
}

/** Waits for what the load `depends_on`. If the stack has no `setUp`, it also waits for every health check. */
export async function awaitHealth(compose: StackCompose, copy: Copy, engine: Engine, signal?: AbortSignal) {
  const { path, description } = compose.stack;
  const { load, nodes, hasLeader, readyWithinS } = description;
  const { service, hasSetUp } = load!;
  const conditionOf = (name: string) => compose.config.services[service]!.depends_on?.[name]?.condition;
  const mustEnd = (name: string) => conditionOf(name) === 'service_completed_successfully';
  const whyNotReady = (name: string, { Running, ExitCode, Health }: State) => {
    if (mustEnd(name) && Running) return `${name} has not ended`;
    if (!Running) {
      const isNeeded =
        nodes.includes(name) || (conditionOf(name) && (ExitCode !== 0 || (!mustEnd(name) && Health)));
      return isNeeded ? `${name} has ended with exit code ${ExitCode}` : undefined;
    }
    const isAsked = !hasSetUp || conditionOf(name) === 'service_healthy';
    if (!isAsked || !Health || Health.Status === 'healthy') return undefined;
    const output = Health.Log?.at(-1)?.Output.trim().split('\n').at(-1);
    return `${name} is not healthy${output ? ` (${compose.redact(output)})` : ''}`;
  };
  let reasons: string[] = [];
  const isReady = async () => {
    signal?.throwIfAborted();
    const states = await Promise.all(
      [...copy.services].map(async ([name, { id }]) => {
        const { State } = await engine.call<{ State: State }>('GET', `/containers/${id}/json`);
        return [name, State] as const;
      }),
    );
    if (!hasSetUp && !hasLeader && !states.some(([name, { Health }]) => Health || mustEnd(name)))
      throw new UserError(
        `${path}: nothing tells when the stack is ready for ${service}: give the nodes a healthcheck in the Compose file, or write setUp()`,
      );
    reasons = states.flatMap(([name, state]) => whyNotReady(name, state) ?? []);
    return reasons.length === 0;
  };
  if (await pollUntil(isReady, { everyMs: 250, forMs: 1000 * readyWithinS })) return;
  throw new UserError(
    `${path}: the stack was not ready after ${readyWithinS} s: ${reasons.join('; ')}\nIf it only needs more time, raise readyWithinS`,
  );
}
