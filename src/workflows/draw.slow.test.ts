import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { ingestLogs } from '../../test/helpers/data/logs.js';
import { drawDataset } from './draw.js';

test('the figures of a freeze get their former names, but not that of a cut or of bars', async (context) => {
  const rows = Array.from({ length: 200 }, (_, i) => `${i / 10},4,${i >= 50 && i < 80 ? 'fail' : 'ok'}\n`);
  const log = `due_s,latency_ms,outcome\n${rows.join('')}`;
  const folder = await ingestLogs(
    context,
    { 'log.csv': log },
    { fault: 'pause', role: 'leader', injectAt: 5, liftAt: 8 },
  );
  const out = join(folder, '../figures');
  await drawDataset(folder, out, 'true of their picture');
  const names = ['recovery', 'timeline', 'timeline-pause', 'timeline-cut', 'leader-latency'];
  assert.deepEqual(
    names.filter((name) => existsSync(join(out, `${name}.pdf`))),
    ['recovery', 'timeline', 'timeline-pause'],
  );
});
