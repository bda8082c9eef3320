import type { Address } from './database.js';

/** Returns the node's response, parsed as JSON. @throws if the node refuses the request, or does not answer in time */
export async function postJson<T>({ host, port }: Address, path: string, timeoutMs: number, body = {}) {
  const response = await fetch(`http://${host}:${port}${path}`, {
    method: 'POST',
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(timeoutMs),
  }).catch((error: Error) => {
    // fetch reports a refused connection as a TypeError, which would count as a bug of this program, so it becomes a plain Error
    throw new Error(`${path}: ${(error.cause as Error | undefined)?.message ?? error.message}`);
  });
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  return (await response.json()) as T;
}
