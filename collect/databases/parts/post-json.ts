import type { Address } from '../../model/node.js';

export function postJson<T>(address: Address, path: string, timeoutMs: number, body = {}): Promise<T> {
  return fetchJson(address, path, timeoutMs, { method: 'POST', body: JSON.stringify(body) });
}

/** Returns the node's response, parsed as JSON. @throws if the node refuses the request, or does not answer in time */
export async function fetchJson<T>(
  { host, port }: Address,
  path: string,
  timeoutMs: number,
  request: RequestInit = {},
): Promise<T> {
  // fetch reports a refused or broken connection as a TypeError, which would count as a bug of this program, so throw a plain Error
  const throwPlainError = (error: Error) => {
    throw new Error(`${path}: ${(error.cause as Error | undefined)?.message ?? error.message}`);
  };
  const response = await fetch(`http://${host}:${port}${path}`, {
    ...request,
    signal: AbortSignal.timeout(timeoutMs),
  }).catch(throwPlainError);
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  return JSON.parse(await response.text().catch(throwPlainError)) as T;
}
