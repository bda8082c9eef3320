import assert from 'node:assert/strict';
import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import { changesWarning } from './checksums.js';

const COMMANDS = {
  summary: ['--data'],
  figures: ['--only', 'errors', '--out', 'figures', '--data'],
  report: ['--data'],
  check: ['--data'],
  'dataset info': [],
  'dataset page': [],
};

for (const [command, options] of Object.entries(COMMANDS)) {
  test(`${command} warns of a dataset that was changed since it was made`, async (context) => {
    const { folder, data } = await madeUpDataset(context);
    assert.equal(await changesWarning(data), '');
    truncateSync(join(data, 'runs.csv'), 100); // so that the command ends where it reads this
    const { stderr } = await runCli([...command.split(' '), ...options, data], {
      cwd: folder,
    });
    assert.match(
      stderr,
      /warning: .*\/data was changed.*runs\.csv has \d+ bytes, but datapackage\.json says \d+/s,
    );
  });
}
