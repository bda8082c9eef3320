import assert from 'node:assert/strict';
import { test } from 'vitest';
import { servicesToStartFirst, withoutHealthWaits } from './health-wait.js';

const [healthy, started, completed] = ['healthy', 'started', 'completed_successfully'].map((state) => ({
  condition: `service_${state}`,
}));
const stack = (ofReplica: object) =>
  ({
    init: {},
    primary: { healthcheck: { test: 'true', interval: '5s' } },
    replica: { depends_on: ofReplica },
    proxy: { depends_on: { primary: healthy, replica: healthy, init: completed } },
  }) as never;

test('services whose health is awaited start first, and Compose does not wait for them again', () => {
  const first = servicesToStartFirst(stack({ primary: started }));
  assert.deepEqual(first, ['primary', 'replica']);
  const { primary, proxy } = withoutHealthWaits(stack({ primary: started }), first);
  assert.deepEqual(primary?.['healthcheck'], { test: 'true', interval: '24h' });
  assert.deepEqual(proxy?.depends_on, { primary: started, replica: started, init: completed });
});

test('Compose does the waiting if those services wait for others', () => {
  assert.deepEqual(servicesToStartFirst(stack({ primary: healthy })), []);
  assert.deepEqual(servicesToStartFirst(stack({ init: completed })), []);
});
