import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { UserError } from '../../src/common/errors.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';

/** The output of nodes, drivers and services, by name. */
type Logs = ReadonlyMap<string, string>;

/** A cluster has not become ready. It is removed, and only its logs are left. */
export class StartError extends UserError {
  constructor(
    message: string,
    readonly logs: Logs,
  ) {
    super(message);
  }
}

export async function readLogs(cluster: Cluster): Promise<Logs> {
  const readLog = async (node: Node) => {
    const text = await cluster
      .log(node)
      .catch((error) => `the log cannot be read: ${rethrowBugs(error).message}\n`);
    return [node.name, text] as const;
  };
  const otherLogs = await cluster.otherLogs?.().catch((error) => void rethrowBugs(error));
  const nodes = new Set([...cluster.nodes, cluster.driver.node]);
  return new Map([...(otherLogs ?? []), ...(await Promise.all([...nodes].map(readLog)))]);
}

export async function writeLogs(folder: string, logs: Logs): Promise<void> {
  await mkdir(folder, { recursive: true });
  for (const [name, text] of logs) await writeFile(join(folder, `${name}.log`), text);
}
