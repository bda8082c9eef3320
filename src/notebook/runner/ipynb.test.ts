import assert from 'node:assert/strict';
import { test } from 'vitest';
import { withOutputs } from './ipynb.js';

test('running a notebook keeps the tags of its cells, and removes the times of earlier runs', () => {
  const metadata = { tags: ['hide-input'], execution: { 'iopub.execute_input': '2026-01-01T00:00:00Z' } };
  const notebook = {
    cells: [{ cell_type: 'code' as const, source: '1', metadata }],
    ...{ metadata: {}, nbformat: 4, nbformat_minor: 5 },
  };
  const [cell] = withOutputs(notebook, [[]]).cells;
  assert.deepEqual(cell!.metadata, { tags: ['hide-input'] });
});
