import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { notebookData } from '../../src/cli/commands/notebooks.js';
import { openDataset } from '../../src/index.js';
import { writeFiles } from '../helpers/data/logs.js';

const RUNS = 'workers,throughput_per_s\n4,123\n8,456\n';

test.for([undefined, 'workers = 4'])(
  'a notebook finds performance.csv in the dataset of a results file (where: %s)',
  async (where, context) => {
    const file = join(writeFiles(context, { 'runs.csv': RUNS }), 'runs.csv');
    const opened = await openDataset(file, { where });
    context.onTestFinished(() => opened.close());
    using chosen = await notebookData({ data: file, where });
    for (const folder of [opened.folder, chosen!.data])
      assert.match(readFileSync(join(folder, 'performance.csv'), 'utf8'), /,123\.0,/);
  },
);
