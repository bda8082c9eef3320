import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { test } from 'vitest';
import { loadScenario } from '../../collect/reading/read-scenario.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { writeStackFiles } from '../../test/helpers/fakes/made-up-stack.js';
import { filesBelow } from '../../test/helpers/files-below.js';
import { packagePath } from '../common/paths.js';
import { expandCampaignFile } from './campaign-file.js';
import { newProgram } from './program.js';

test('a campaign file gives scenarios and options, and the command line overrides them', (context) => {
  const file = join(temporaryFolder(context), 'slow.yml');
  writeFileSync(file, 'scenarios: [baseline, pause]\ntrials: 5\nhardest: true\nreleases: [trixie, sid]\n');
  assert.deepEqual(expandCampaignFile(['--trials', '2', file]), [
    ...['baseline', 'pause', '--trials=5', '--hardest', '--releases=trixie,sid'],
    ...['--trials', '2'],
  ]);
  assert.deepEqual(expandCampaignFile(['crash-leader', 'mine.yml']), ['crash-leader', 'mine.yml']);
  writeFileSync(file, 'scenarios: [baseline\n');
  assert.throws(() => expandCampaignFile([file]), /slow\.yml: .*\]/);
  writeFileSync(file, 'scenarios: [baseline]\ntrails: 5\n');
  assert.throws(() => expandCampaignFile([file]), /option in .*slow\.yml: trails \(did you mean trials\?\)/);
  writeFileSync(file, 'scenarios: [baseline]\nresume: 5\n');
  assert.throws(() => expandCampaignFile([file]), /slow\.yml: resume: expected true or false, received 5/);
});

test('a campaign file finds its stacks beside itself, unless the command line names others', (context) => {
  const path = writeStackFiles(context, { 'campaign.yml': 'stack: [a.ts, b.ts]', 'a.ts': '', 'b.ts': '' });
  assert.deepEqual(expandCampaignFile([path('campaign.yml')]), [
    `--stack=${path('a.ts')}`,
    `--stack=${path('b.ts')}`,
  ]);
  assert.deepEqual(expandCampaignFile([path('campaign.yml'), '--stack', 'c.ts']), ['--stack', 'c.ts']);
});

test('--databases and --releases on the command line replace either in a campaign file', (context) => {
  const file = join(temporaryFolder(context), 'mine.yml');
  writeFileSync(file, 'scenarios: [baseline]\ndatabases: [dqlite, etcd]\n');
  assert.deepEqual(expandCampaignFile([file]), ['baseline', '--databases=dqlite,etcd']);
  assert.deepEqual(expandCampaignFile([file, '--releases', 'sid']), ['baseline', '--releases', 'sid']);
  writeFileSync(file, 'scenarios: [baseline]\nreleases: [sid]\n');
  assert.deepEqual(expandCampaignFile([file, '--databases=etcd']), ['baseline', '--databases=etcd']);
});

const WRITTEN: Record<string, [text: string, args: string[]]> = {
  'as text': [
    'scenarios: baseline, pause\nout: 2024.10\nname: 0123',
    ['baseline', 'pause', '--out=2024.10', '--name=0123'],
  ],
  'in braces, with quotes': ['{ "scenarios": ["baseline"], "trials": "5" }', ['baseline', '--trials=5']],
  'moved in': ['  scenarios:\n    - baseline\n  max_trials: 9', ['baseline', '--max-trials=9']],
  'with empty fields': ['scenarios: [baseline]\nout:\nname: ~\nhardest:', ['baseline']],
  'with switches': [
    'scenarios: [baseline]\nresume: false\nhardest: yes\ndry-run: off',
    ['baseline', '--hardest'],
  ],
  'with names and values': ['scenarios:\nclient: { policy: lxd, rate: 20 }', ['--client=policy=lxd,rate=20']],
  'with a home folder': [
    'scenarios:\nout: ~/mine\nbuild: { mine: ~/dqlite }',
    [`--out=${homedir()}/mine`, `--build=mine=${homedir()}/dqlite`],
  ],
  'with two builds': [
    'scenarios:\nbuild: { old: ../a, new: ../b }',
    ['--build=old=../a', '--build=new=../b'],
  ],
  'with two builds on one line': [
    'scenarios:\nbuild: old=../a, new=../b',
    ['--build=old=../a', '--build=new=../b'],
  ],
};

for (const [how, [text, args]] of Object.entries(WRITTEN)) {
  test(`a campaign file ${how} is read as it is meant`, (context) => {
    const file = join(temporaryFolder(context), 'mine.yml');
    writeFileSync(file, `${text}\n`);
    assert.deepEqual(expandCampaignFile([file]), args);
  });
}

test('files that a campaign file names may lie beside it', (context) => {
  const folder = temporaryFolder(context);
  const file = join(folder, 'campaign.yml');
  for (const name of ['own.yml', 'hosts.txt']) writeFileSync(join(folder, name), '');
  writeFileSync(file, 'scenarios: [own.yml]\nhosts: hosts.txt\n');
  assert.deepEqual(expandCampaignFile([file]), [
    join(folder, 'own.yml'),
    `--hosts=${join(folder, 'hosts.txt')}`,
  ]);
  writeFileSync(file, 'scenarios: [other.yml]\n');
  assert.throws(() => expandCampaignFile([file]), /campaign\.yml names other\.yml/);
});

test('the campaign files of datasets name existing scenarios and options', () => {
  const known = newProgram()
    .commands.find((one) => one.name() === 'collect')!
    .options.map(({ long }) => long);
  const files = filesBelow(packagePath('data'))
    .filter((name) => name.endsWith('.yml') && !name.endsWith('study.yml'))
    .map((name) => packagePath('data', name));
  assert.ok(files.length > 10);
  for (const file of files) {
    for (const arg of expandCampaignFile([file])) {
      if (arg.startsWith('--')) assert.ok(known.includes(arg.replace(/=.*/, '')), `${file}: ${arg}`);
      else loadScenario(arg);
    }
  }
});
