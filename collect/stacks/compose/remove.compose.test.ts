import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { execa } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../../../src/common/paths.js';
import { composeProject } from '../../../test/helpers/clusters/compose-project.js';
import { lockCampaign } from '../../containers/campaign-lock.js';
import { localEngine } from '../../docker/api.js';
import { removeAbandonedCopies, removeCopy } from './remove.js';

const CAMPAIGN = `
  import { localEngine } from './docker/api.js';
  import { startCopy } from './stacks/compose/copy.js';
  import { prepareImages } from './stacks/compose/images.js';
  import { readCompose } from './stacks/compose/read.js';
  const [stack, options] = JSON.parse(process.argv[1]);
  const [compose, engine] = [await readCompose(stack), localEngine()];
  await prepareImages(compose, engine, () => {});
  console.log((await startCopy(compose, { ...options, engine })).folder);
  process.kill(process.pid, 'SIGKILL');`;

test('the copy of a killed campaign is removed, unless a campaign of its name runs again', async (t) => {
  const [engine, campaign, holderImage] = [localEngine(), `test-killed-${process.pid}`, 'debian:trixie-slim'];
  const label = `dqlite-reliability.campaign=${campaign}`;
  t.onTestFinished(async () => void (await removeCopy(engine, campaign, label)));
  const file = `
    services: { db: { image: "${holderImage}", command: sleep infinity, restart: always, volumes: ["data:/data"] } }
    volumes: { data: }`;
  const input = JSON.stringify([
    composeProject(t, { 'compose.yaml': file }),
    { campaign, label, holderImage },
  ]);
  const args = ['--input-type=module', '--eval', CAMPAIGN, input];
  const killed = await execa(process.execPath, args, { cwd: packagePath('dist/collect'), reject: false });
  assert.equal(killed.signal, 'SIGKILL', killed.stderr);
  const countLeftovers = async () => {
    const lists = [
      ['ps', '--all'],
      ['network', 'ls'],
      ['volume', 'ls'],
    ].map((list) => execa('docker', [...list, '--quiet', '--filter', `label=${label}`], { lines: true }));
    return [
      ...(await Promise.all(lists)).map(({ stdout }) => stdout.length),
      Number(existsSync(killed.stdout)),
    ];
  };
  const ours = new RegExp(`^${campaign}$`);

  const unlock = lockCampaign(campaign);
  await removeAbandonedCopies(engine, ours).finally(unlock);
  assert.deepEqual(await countLeftovers(), [3, 1, 1, 1]);
  await removeAbandonedCopies(engine, ours);
  assert.deepEqual(await countLeftovers(), [0, 0, 0, 0]);
});
