import assert from 'node:assert/strict';
import { type TestContext, test, vi } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import {
  comparePublished,
  configurations,
  openDataset,
  runWrites,
  summary,
  trials,
} from '../../src/index.js';

/** Opens an included dataset, and collects the warnings from then on. */
async function openWithWarnings(context: TestContext, name: string) {
  const data = await openDataset(packagePath('data/shipped', name));
  const warnings: string[] = [];
  const warn = vi.spyOn(console, 'warn').mockImplementation((text) => void warnings.push(text));
  context.onTestFinished(() => {
    warn.mockRestore();
    data.close();
  });
  return { data, warnings };
}

test.for([configurations, trials, summary])(
  'typed rows say once that they omit the runs of a study (%#)',
  async (read, context) => {
    const { data, warnings } = await openWithWarnings(context, 'study');
    await read(data);
    assert.match(warnings.join('\n'), /omit 780 of 783 runs.* table performance/);
    await Promise.all([configurations(data), trials(data), summary(data)]);
    assert.equal(warnings.length, 1);
  },
);

test("a fault that no run has gets a hint in the user's SQL, and not in the library's", async (context) => {
  const { data, warnings } = await openWithWarnings(context, 'example');
  for (const read of [configurations, trials, summary, runWrites, comparePublished]) await read(data);
  assert.equal(warnings.join('\n'), '');

  await data.sql(`from runs where fault = 'cpu-limits'`);
  await data.frame(`from runs where fault = 'cpu-limits'`);
  assert.equal(warnings.filter((warning) => /no run has the fault 'cpu-limits'/.test(warning)).length, 2);
});
