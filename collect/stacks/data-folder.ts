import type { Engine } from '../docker/api.js';
import { pollUntil } from '../observe/clock.js';
import { filesInOwnLayer, isWithin } from './compose/own-layer.js';

/** The archive of an empty folder has one header and two closing blocks. */
const EMPTY_ARCHIVE_BYTES = 3 * 512;
/** A database may answer a write before it stores it. */
const STORING = { everyMs: 250, forMs: 5000 };

/**
 * Call it after the first writes. A node that stores nothing, such as an arbiter, is no mistake if another one does.
 * @throws Error if the folder is empty in all of the containers
 */
export async function requireData(engine: Engine, ids: readonly string[], folder: string): Promise<void> {
  const isUsed = async () =>
    (await Promise.all(ids.map((id) => mayHaveFiles(engine, id, folder)))).includes(true);
  if (await pollUntil(isUsed, STORING)) return;
  const written = await Promise.all(ids.map((id) => filesInOwnLayer(engine, id)));
  const [example] = written.flatMap((files) => [...files.values()]);
  throw new Error(
    `data: ${folder} is still empty on every node after the first writes, so a node’s own disk would not hold the database` +
      `${example ? `. A node wrote ${example}` : ''}. Set data to the folder in which the nodes store their data, or make them store it in ${folder}. ` +
      'If they only write there later, let their command create a file there first. ' +
      'A study without disk faults can also share the machine’s disk, with nodes.flush_ms: real',
  );
}

async function mayHaveFiles(engine: Engine, id: string, folder: string): Promise<boolean> {
  const { Mounts, HostConfig } = await engine.call<{
    Mounts: { Type: string; Destination: string }[];
    HostConfig: { Tmpfs?: Record<string, string> };
  }>('GET', `/containers/${id}/json`);
  const inMemory = Mounts.filter(({ Type }) => Type === 'tmpfs').map(({ Destination }) => Destination);
  // the engine cannot look into a tmpfs
  if ([...inMemory, ...Object.keys(HostConfig.Tmpfs ?? {})].some((mount) => isWithin(folder, mount)))
    return true;

  const archive = await engine
    .stream('GET', `/containers/${id}/archive?path=${encodeURIComponent(`${folder}/.`)}`)
    .catch((error: { status?: number }) => {
      if (error.status !== 404) throw error;
      return [];
    });
  let bytes = 0;
  for await (const chunk of archive) {
    bytes += chunk.length;
    if (bytes > EMPTY_ARCHIVE_BYTES) return true;
  }
  return false;
}
