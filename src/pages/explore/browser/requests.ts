/// <reference lib="dom" />

import { setting } from './settings.js';

/** The token that the server requires. It is left in the URL, so that reloading the page works. */
const token = setting('token') ?? '';

export async function post(path: string, request: object, signal?: AbortSignal): Promise<Response> {
  const response = await fetch(path, {
    method: 'POST',
    signal,
    headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
    body: JSON.stringify(request),
  }).catch((cause: Error) => {
    if (cause.name === 'AbortError') throw cause;
    throw new Error('The explorer has stopped. Start it again, and open the address that it prints.', {
      cause,
    });
  });
  if (!response.ok) throw new Error(await response.text());
  return response;
}

export async function queryRows(sql: string): Promise<unknown[][]> {
  return (await (await post('/rows', { sql, allRows: 'yes' })).json()).rows;
}

export function sqlLiteral(value: unknown): string {
  return `'${String(value).replaceAll("'", "''")}'`;
}
