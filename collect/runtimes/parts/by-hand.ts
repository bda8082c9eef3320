import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stringify } from 'yaml';
import type { ClusterSpec } from '../../model/cluster.js';
import { CLIENT } from '../../model/node.js';
import { composeFile, nodesIn } from './compose-file.js';

/** Neither Docker nor a campaign takes this subnet by default, so the cluster can start while a campaign runs. */
const SUBNET = '198.19.255';

const HEADER = `# Start these nodes with "docker compose up -d". "docker compose down" removes them and their data.
# They have the image and the options of the campaign's first cluster of this system and size. Unlike in the campaign:
# - there is no load and no fault, and all nodes start at once, so their roles can differ
# - the data is in the containers, and not on special disks with a size limit, delayed flushes or power cuts
# - the nodes may use any CPU, and the address of a stopped node does not answer
# - the addresses are fixed. For a second cluster, replace ${SUBNET} in this file, and name the project with -p
`;

/** Writes the Compose file with which a user starts a cluster like this one. A file that is already there stays. */
export function saveComposeFile(folder: string, spec: ClusterSpec, image: string): void {
  const nodes = nodesIn(SUBNET, spec);
  const path = join(folder, `${spec.release}-${nodes.length}-nodes`, 'docker-compose.yml');
  if (existsSync(path)) return;
  const withoutLoad = { ...spec, load: null, driver: CLIENT };
  const content = composeFile({ nodes, spec: withoutLoad, image, subnet: SUBNET, volumes: new Map() });
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, HEADER + stringify(content));
}
