import { posix } from 'node:path';
import { groupBy } from '../../../src/common/group.js';
import type { Engine } from '../../docker/api.js';

/** No database keeps its data in these. */
const NO_DATA = /^\/(dev|run|var\/run|var\/log)\/|\/__pycache__\/|\/hsperfdata_|\.(pid|pyc)$|\/docker-init$/;
/** Go's file modes have the bits of folders, links, sockets and devices from here on. */
const FIRST_TYPE_BIT = 2 ** 24;

export interface Change {
  readonly Path: string;
  /** 0 if modified, 1 if added, 2 if deleted. The folders above a change are listed too. */
  readonly Kind: number;
}

export const isWithin = (path: string, folder: string): boolean => `${path}/`.startsWith(`${folder}/`);

/**
 * Groups the paths that a container has written by the folder at which a volume would hold them: the deepest one that the image has,
 * because Docker takes a new volume's owner from there. Files directly in / are under `/`, where no volume can be.
 */
export function writtenByFolder(
  changes: readonly Change[],
  mounts: readonly string[],
): Map<string, string[]> {
  const parents = new Set(changes.map(({ Path }) => posix.dirname(Path)));
  const ofImage = new Set(changes.flatMap(({ Path, Kind }) => (Kind === 0 ? Path : [])));
  const folderOf = (path: string): string => {
    const parent = posix.dirname(path);
    return ofImage.has(parent) || posix.dirname(parent) === '/' ? parent : folderOf(parent);
  };
  const paths = changes.flatMap(({ Path, Kind }) => {
    const isMount = mounts.some((mount) => isWithin(Path, mount));
    return Kind === 2 || parents.has(Path) || isMount || NO_DATA.test(Path) ? [] : Path;
  });
  return groupBy(paths, folderOf);
}

/** Finds the files that a container has written outside its mounts since a time. Returns one for each folder of `writtenByFolder`. */
export async function filesInOwnLayer(engine: Engine, id: string, sinceMs = 0): Promise<Map<string, string>> {
  const changes = await engine.call<Change[] | null>('GET', `/containers/${id}/changes`);
  const { Mounts, HostConfig } = await engine.call<{
    Mounts: { Destination: string }[];
    HostConfig: { Tmpfs?: Record<string, string> };
  }>('GET', `/containers/${id}/json`);
  const mounts = [...Mounts.map(({ Destination }) => Destination), ...Object.keys(HostConfig.Tmpfs ?? {})];
  const isNewFile = async (path: string) => {
    const answer = await engine
      .stream('HEAD', `/containers/${id}/archive?path=${encodeURIComponent(path)}`)
      .catch((error: { status?: number }) => {
        if (error.status !== 404) throw error; // else it was a temporary file
      });
    if (!answer) return false;
    const stat = String(answer.resume().headers['x-docker-container-path-stat']);
    const { mode, mtime } = JSON.parse(Buffer.from(stat, 'base64').toString());
    return mode < FIRST_TYPE_BIT && Date.parse(mtime) >= sinceMs;
  };
  const files = new Map<string, string>();
  for (const [folder, paths] of writtenByFolder(changes ?? [], mounts))
    for (const path of paths) if (!files.has(folder) && (await isNewFile(path))) files.set(folder, path);
  return files;
}
