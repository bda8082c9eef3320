import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import { measuredSummaries } from '../../results/performance/summaries.js';
import { systemLabels } from '../labels.js';
import { FINDINGS_TABLES } from '../tables/index.js';
import { setupParagraph } from './paragraph.js';

test('labels name machines and sessions, the setup explains them, and stored values stay', () =>
  withDataset(packagePath('data/slow-follower'), async (data) => {
    const summaries = await measuredSummaries(data);
    const systems = new Set(summaries.map(systemLabels(summaries)));
    assert.deepEqual([...systems].sort(), ['machine A', 'machine B']);
    const table = JSON.stringify(await FINDINGS_TABLES.faults.rows(data));
    assert.match(table, /session 1.*session 2/);
    assert.doesNotMatch(table, /seed=|machine=/);
    assert.match(await setupParagraph(data), /machine A \(.*EPYC.*machine B \(.*Xeon.*numbered session/);
    assert.match(JSON.stringify(await data.query('SELECT DISTINCT setting FROM performance')), /seed=2026/);
  }));
