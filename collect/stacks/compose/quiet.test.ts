import assert from 'node:assert/strict';
import { test } from 'vitest';
import { withQuietHealthChecks } from './quiet.js';

test('a health check becomes rare if a service waits for it, and is dropped otherwise', () => {
  const checked = (interval: string) => ({ healthcheck: { test: 'true', interval } });
  const healthy = { condition: 'service_healthy' };
  const quiet = withQuietHealthChecks({
    frequent: checked('2s'),
    rare: checked('1m30s'),
    last: { ...checked('2s'), depends_on: { frequent: healthy, rare: healthy } },
  } as never);
  assert.deepEqual(
    Object.values(quiet).map((service) => service['healthcheck']),
    [{ test: 'true', interval: '10s' }, { test: 'true', interval: '1m30s' }, { disable: true }],
  );
});
