import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { localEngine } from '../../../collect/docker/api.js';
import {
  containerLog,
  copyOut,
  createContainer,
  removeLabelled,
} from '../../../collect/docker/containers.js';
import { buildImage } from '../../../collect/image/build.js';
import { bundleDriver, loadContainer } from '../../../collect/stacks/driver.js';
import { loadConfig, stackFile } from '../../../test/helpers/fakes/memory-stack.js';
import { say } from '../../common/say.js';
import { DEFAULT_RELEASE } from '../../vocabulary/releases.js';
import { reportMetric } from './measure-commands.js';

const RATE_PER_S = 50_000;
const DURATION_S = 10;
const MAX_MEDIAN_LAG_MS = 1.5;

const IDLE_STACK =
  'export default { connect: async () => ({ read: async () => null, write: async () => {} }) };';

/** Measures the load of a stack in its container, with a driver that does nothing. */
export async function run(folder: string): Promise<void> {
  const engine = localEngine();
  const label = `dqlite-reliability.bench=load-${process.pid}`;
  const image = await buildImage(engine, 'driver', DEFAULT_RELEASE, say);
  const driver = await bundleDriver(stackFile(folder, 'idle.ts', { 'idle.ts': IDLE_STACK }));
  const config = loadConfig({
    ratePerS: RATE_PER_S,
    durationS: DURATION_S,
    settings: { spacing: 'poisson' },
  });
  const settings = loadContainer(driver, { image, holderId: '', folder, variables: {}, secrets: [] }, config);
  try {
    const id = await createContainer(engine, label, {
      ...settings,
      HostConfig: { ...settings.HostConfig, NetworkMode: 'none' },
    });
    await engine.call('POST', `/containers/${id}/start`);
    const { StatusCode } = await engine.call<{ StatusCode: number }>('POST', `/containers/${id}/wait`);
    if (StatusCode !== 0) throw new Error(`the load failed:\n${await containerLog(engine, id)}`);
    await copyOut(engine, id, '/results', folder);
  } finally {
    await removeLabelled(engine, label);
  }
  const {
    totals,
    started_ns,
    ended_ns,
    dispatch_lag_ns: lag,
  } = JSON.parse(readFileSync(join(folder, 'client.json'), 'utf8'));
  reportMetric('answered', totals.ok / ((ended_ns - started_ns) / 1e9), 'requests/s');
  reportMetric('not answered', totals.offered - totals.ok, 'requests', 0);
  reportMetric('median lag', lag.median / 1e6, 'ms', MAX_MEDIAN_LAG_MS);
  reportMetric('99th percentile of the lag', lag.p99 / 1e6, 'ms');
}
