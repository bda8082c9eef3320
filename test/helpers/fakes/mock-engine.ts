import { createServer } from 'node:http';
import { join } from 'node:path';
import type { TestContext } from 'vitest';
import { Engine } from '../../../collect/docker/api.js';
import { temporaryFolder } from '../data/made-up-runs.js';

/** Simulates a Docker engine that answers with `responses`, by path. Like a real engine, it refuses API versions outside of its range. */
export async function mockEngine(
  t: TestContext,
  responses: Record<string, unknown>,
  { minVersion = '1.12', maxVersion = '1.41' } = {},
): Promise<{ engine: Engine; requests: string[] }> {
  const socket = join(temporaryFolder(t), 'docker.sock');
  const requests: string[] = [];
  const versions = { ApiVersion: maxVersion, MinAPIVersion: minVersion };
  const minor = (version: string) => Number(version.split('.')[1]);
  const server = createServer(({ method, url }, response) => {
    const [, version = maxVersion, path = ''] = /^(?:\/v(1\.\d+))?(\/[^?]*)/.exec(url!)!;
    requests.push(`${method} ${url!.replace(/\?.*/, '')}`);
    if (minor(version) < minor(minVersion) || minor(version) > minor(maxVersion)) {
      response.statusCode = 400;
      response.end(JSON.stringify({ message: `client version ${version} is too old or too new` }));
      return;
    }
    response.end(method === 'GET' ? JSON.stringify(path === '/version' ? versions : responses[path]) : '');
  });
  await new Promise<void>((resolve) => server.listen(socket, resolve));
  t.onTestFinished(() => server.close().closeAllConnections());
  return { engine: new Engine(async () => socket), requests };
}
