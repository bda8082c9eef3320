import assert from 'node:assert/strict';
import { test } from 'vitest';
import { parseConfig } from './config.js';
import { loadRefusals, withOrder } from './load-service.js';
import { selectServices } from './select.js';

const configOf = (services: object) => parseConfig(JSON.stringify({ services: { db: {}, ...services } }));
const selectionOf = (service: string) => ({
  nodes: ['db'],
  proxies: [],
  profiles: [],
  load: { service, file: '/out', hasSetUp: false },
});

test('the load is selected with what it needs, whatever its profile', () => {
  const depends_on = { tables: { condition: 'service_completed_successfully' } };
  const profiles = ['load'];
  const config = configOf({ bench: { profiles, depends_on }, tables: { profiles }, other: { profiles } });
  assert.deepEqual(Object.keys(selectServices(config, selectionOf('bench')).services), [
    'db',
    'bench',
    'tables',
  ]);
  assert.throws(() => selectServices(config, selectionOf('bnch')), /service in `load`.*bnch.*bench/s);
});

test('a load that cannot start last, alone, and out of the reach of faults is refused', () => {
  const config = configOf({
    bench: { scale: 2, network_mode: 'service:db' },
    plot: { depends_on: { bench: { condition: 'service_started' } } },
  });
  assert.match(
    [...loadRefusals(config, 'bench')].join('\n'),
    /^services.bench: .* one container.*\nservices.bench.network_mode: .*\nservices.plot: needs bench/,
  );
  assert.deepEqual([...loadRefusals(configOf({ bench: {} }), 'bench')], []);
});

test('the variables of the run replace the defaults of the service, and Docker does not restart it', () => {
  const service = { environment: { LOAD_RATE: '5', OTHER: 'a' }, restart: 'always' };
  const { environment, restart } = withOrder(service, { durationS: 9.5, ratePerS: 50, workers: 8 });
  assert.deepEqual(environment, { OTHER: 'a', LOAD_DURATION_S: '10', LOAD_RATE: '50', LOAD_WORKERS: '8' });
  assert.equal(restart, 'no');
});
