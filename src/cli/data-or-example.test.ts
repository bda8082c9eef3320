import assert from 'node:assert/strict';
import { test, vi } from 'vitest';
import { writeFiles } from '../../test/helpers/data/logs.js';
import { recording } from '../../test/helpers/run-cli.js';
import { dataOfPage } from './data-or-example.js';

test('a page shows the study, unless --database or the project’s own reference asks for the earlier default', async (context) => {
  const { result } = await recording(async () => dataOfPage({}));
  assert.equal(result, 'data/shipped/study');
  assert.equal(dataOfPage({ database: 'etcd' }), undefined);
  const project = writeFiles(context, {
    'data/reference/datapackage.json': '{}',
    'data/reference/runs.csv': '',
  });
  using _cwd = vi.spyOn(process, 'cwd').mockReturnValue(project);
  assert.equal(dataOfPage({}), undefined);
});
