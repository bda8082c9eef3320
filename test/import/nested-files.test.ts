import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { readCampaign } from '../../collect/campaign/campaign.js';
import { loadScenario } from '../../collect/reading/read-scenario.js';
import { readHosts } from '../../collect/runtimes/hosts/hosts-file.js';
import { expandCampaignFile } from '../../src/cli/campaign-file.js';
import { readDataPackage } from '../../src/dataset/datapackage.js';
import { drawSpecFile } from '../../src/figures/output/spec-file.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { assertUserError } from '../helpers/rejects.js';

const nested = (depth: number) => `${'['.repeat(depth)}${']'.repeat(depth)}`;

/** Each list has the one before it nine times. */
function aliasesOf(first: string): string {
  const lists = Array.from({ length: 12 }, (_, i) => `&a${i + 1} [${Array(9).fill(`*a${i}`).join(', ')}]`);
  return `[&a0 ${first}, ${lists.join(', ')}]`;
}

test.for([
  ['200 levels', nested(200), /nested too deeply/],
  ['5,000 levels', nested(5000), /nested too deeply/],
  ['a list that contains itself', '&a [*a]', /nested too deeply/],
  ['aliases of aliases', aliasesOf('[x]'), /aliases .* repeat too many values/],
  ['aliases of an empty list', aliasesOf('[]'), /aliases .* repeat too many values/],
] as const)('a YAML file with %s is refused by its name', ([, value, message], context) => {
  const file = join(temporaryFolder(context), 'mine.yml');
  writeFileSync(file, `scenarios: ${value}\n`);
  const error = { name: 'UserError', message: new RegExp(`mine\\.yml.*${message.source}`) };
  assert.throws(() => loadScenario(file), error);
  assert.throws(() => expandCampaignFile([file]), error);
  assert.throws(() => readHosts(file), error);
});

test('a deeply nested JSON file is refused by its name', async (context) => {
  const folder = temporaryFolder(context);
  for (const name of ['mine.vl.json', 'datapackage.json', 'campaign.json'])
    writeFileSync(join(folder, name), `{"layer": ${nested(5000)}}`);
  await assertUserError(drawSpecFile(join(folder, 'mine.vl.json')), /mine\.vl\.json: .*nested too deeply/);
  await assertUserError(readDataPackage(folder), /datapackage\.json: .*nested too deeply/);
  await assertUserError(readCampaign(folder), /campaign\.json .*nested too deeply/);
});
