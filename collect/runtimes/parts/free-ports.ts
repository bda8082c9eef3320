import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';
import { UserError } from '../../../src/common/errors.js';

/** The ports of nodes lie below the ephemeral ports, so that no outgoing connection can take the port of a dead node. */
const [MIN_PORT, MAX_PORT] = [10_000, 32_000];
const MAX_ATTEMPTS = 200;

/** Finds ports on which nothing listens. The search begins at a random port, so that concurrent campaigns rarely pick the same ports. */
export async function freePorts(host: string, count: number): Promise<number[]> {
  const ports: number[] = [];
  const first = randomInt(MIN_PORT, MAX_PORT - MAX_ATTEMPTS);
  for (let port = first; port < first + MAX_ATTEMPTS; port++) {
    if (await isFree(host, port)) ports.push(port);
    if (ports.length === count) return ports;
  }
  throw new UserError(
    `expected ${count} free ports on ${host} between ${first} and ${first + MAX_ATTEMPTS - 1}, found ${ports.length}: try again`,
  );
}

function isFree(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer()
      .once('error', () => resolve(false))
      .listen({ host, port, exclusive: true }, () => server.close(() => resolve(true)));
  });
}
