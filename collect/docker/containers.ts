import { createWriteStream } from 'node:fs';
import { basename, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import tar from 'tar-stream';
import type { Engine } from './api.js';

interface ContainerSummary {
  Id: string;
  Names: string[];
  Labels: Record<string, string>;
}

export const CAMPAIGN_LABEL = 'dqlite-reliability.campaign';

/** Each job is a campaign to Docker, so that it is removed by itself. The name of a user's campaign has no underscore. */
export function placeOfJob(campaign: string, job = 0): { campaign: string; label: string } {
  const name = job === 0 ? campaign : `${campaign}_job${job}`;
  return { campaign: name, label: `${CAMPAIGN_LABEL}=${name}` };
}

export const labelFilter = (label: string) => encodeURIComponent(JSON.stringify({ label: [label] }));

/** Lists the containers that have the given label, written as `name=value`. */
export function listContainers<T = ContainerSummary>(engine: Engine, label: string): Promise<T[]> {
  return engine.call<T[]>('GET', `/containers/json?all=1&filters=${labelFilter(label)}`);
}

export async function createContainer(
  engine: Engine,
  label: string,
  { Labels, ...settings }: { Labels?: object; HostConfig?: object; [setting: string]: unknown },
): Promise<string> {
  const [name, value] = label.split('=') as [string, string];
  if (engine.cpus) settings.HostConfig = { ...settings.HostConfig, CpusetCpus: engine.cpus };
  const body = { ...settings, Labels: { ...Labels, [name]: value } };
  return (await engine.call<{ Id: string }>('POST', '/containers/create', body)).Id;
}

/** Removes the containers and networks that have the given label, and returns their names. This takes half as long as `compose down`. */
export async function removeLabelled(engine: Engine, label: string): Promise<string[]> {
  const containers = await listContainers(engine, label);
  await Promise.all(containers.map(({ Id }) => remove(engine, `/containers/${Id}?force=1&v=1`)));
  const path = `/networks?filters=${labelFilter(label)}`;
  const networks = await engine.call<{ Id: string; Name: string }[]>('GET', path);
  await Promise.all(networks.map(({ Id }) => remove(engine, `/networks/${Id}`)));
  return [...containers.map(({ Names }) => Names[0]!.slice(1)), ...networks.map(({ Name }) => Name)];
}

/** Removes a container or network. It is not an error if the object is already gone (404) or is already being removed (409). */
async function remove(engine: Engine, path: string): Promise<void> {
  await engine.call('DELETE', path).catch((error: { status?: number }) => {
    if (error.status !== 404 && error.status !== 409) throw error;
  });
}

/** Copies the files of a container's folder, which must have no subfolders. For small files this is ten times as fast as `docker cp`. */
export async function copyOut(engine: Engine, id: string, folder: string, outDir: string): Promise<void> {
  const files = tar.extract();
  const extraction = (async () => {
    for await (const file of files) {
      if (file.header.type !== 'file') file.resume();
      else await pipeline(file, createWriteStream(join(outDir, basename(file.header.name))));
    }
  })();
  const archive = await engine.stream('GET', `/containers/${id}/archive?path=${encodeURIComponent(folder)}`);
  // await the two promises together, because a failed write rejects both, and neither rejection must go unhandled
  await Promise.all([pipeline(archive, files), extraction]);
}

/** Returns the output of a container so far. Each line begins with a timestamp. */
export async function containerLog(engine: Engine, id: string): Promise<string> {
  const bytes = await engine.bytes('GET', `/containers/${id}/logs?stdout=1&stderr=1&timestamps=1`);
  // the log of a container with a terminal has no frames, and so begins with the digits of a year
  if ((bytes[0] ?? 0) > 2) return bytes.toString('utf8');
  const chunks: Buffer[] = [];
  // Docker sends the log in frames. Each has an 8-byte header, whose last 4 bytes are the length of the text that follows
  for (let offset = 0; offset + 8 <= bytes.length;) {
    const end = offset + 8 + bytes.readUInt32BE(offset + 4);
    chunks.push(bytes.subarray(offset + 8, end));
    offset = end;
  }
  return Buffer.concat(chunks).toString('utf8');
}
