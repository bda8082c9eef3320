import { join } from 'node:path';
import { UserError } from '../../src/common/errors.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { StartError, writeLogs } from '../capture/logs.js';
import { buildImage, imageName } from '../image/build.js';
import type { StackFile } from '../model/stack.js';
import { type PreparedStack, type TrialOptions, tryStack } from './cluster.js';
import type { Builds } from './compose/build.js';
import { prepareImages } from './compose/images.js';
import { readCompose } from './compose/read.js';
import { bundleDriver } from './driver.js';

interface PrepareOptions
  extends Pick<PreparedStack, 'engine' | 'campaign' | 'label' | 'readKeys'>,
    TrialOptions {
  readonly say: (text: string) => void;
  readonly logFolder: string | undefined;
  readonly builds: Builds;
}

/**
 * Builds what a stack needs, and starts it once on trial, so that a mistake shows before the first run of any system.
 * @returns the stack, the copy of the trial if a run can use it, and the columns that tell what its runs have measured
 */
export async function prepareStack(file: StackFile, options: PrepareOptions) {
  const { say, logFolder, signal, tryResults, cutsPower, hasVolumes, builds, ...place } = options;
  const { database, label, nodes, load } = file.description;
  const compose = await readCompose(file);
  const driver = await bundleDriver(file);
  const images = await prepareImages(compose, place.engine, say, builds);
  await buildImage(place.engine, 'driver', DEFAULT_RELEASE, say);
  const stack: PreparedStack = { ...place, compose, driver, image: imageName('driver', DEFAULT_RELEASE) };
  say(`trying ${label} and its ${load ? 'load' : 'driver'} …`);
  const { version, copy, ...found } = await tryStack(stack, {
    signal,
    tryResults,
    cutsPower,
    hasVolumes,
  }).catch(async (error) => {
    if (!(error instanceof StartError) || !logFolder || error.logs.size === 0) throw error;
    const folder = join(logFolder, database);
    await writeLogs(folder, error.logs);
    throw new UserError(`${error.message}\nThe logs of its containers are in ${folder}`);
  });
  if (copy?.watcher.warning) say(copy.watcher.warning);
  const ofNodes = images.filter(({ service }) => nodes.includes(service));
  const listed = (values: readonly string[]) => [...new Set(values)].join(';');
  const columns = {
    database,
    database_version: version ?? listed(ofNodes.map(({ name }) => name)),
    // `ingest` names the tool of a stack's own load, by its files
    client_version: load ? null : driver.clientVersion,
    image_id: listed([...ofNodes, ...images].map(({ id }) => id)),
  };
  return { stack: { ...stack, ...found }, copy, columns };
}
