import type { Containers } from '../containers/containers.js';
import { containerLog, createContainer } from '../docker/containers.js';
import type { Nodes, Signs } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { pollUntil } from '../observe/clock.js';
import type { Order } from './agent/protocol.js';
import type { Watcher } from './watcher.js';

/** A system that only came back at the end of the load gets this long to show it, and a rescued one gets the other time. */
const PATIENCE_MS = { before: 3000, after: 45_000 };

interface RescueParts {
  readonly controls: Pick<Nodes, 'nodes' | 'start'>;
  readonly containers: Containers;
  readonly watcher: Watcher;
  readonly signs: Signs;
  readonly label: string;
}

/** Calls the stack's `rescue`, unless a new connection works. Returns whether it was called. @throws its error */
export async function rescue({ controls, containers, watcher, signs, label }: RescueParts): Promise<boolean> {
  const works = async () => !(await watcher.whyFails('probe'));
  if (await pollUntil(works, { everyMs: 500, forMs: PATIENCE_MS.before })) return false;
  await watcher.rescue(async ({ action, node: name, command }: Order) => {
    const node = controls.nodes.find((one) => one.name === name);
    if (!node)
      throw new Error(
        `expected one of ${controls.nodes.map((one) => one.name).join(', ')}, received ${name}`,
      );
    if (action === 'shell') return runBeside(node, command!, containers, label);
    await (action === 'start' ? controls.start(node) : containers.post(node, 'stop?t=0'));
    return '';
  });
  await pollUntil(signs.areServersBack, { everyMs: 500, forMs: PATIENCE_MS.after });
  return true;
}

/** Runs a command in a new container with the image, user, variables, volumes and network of a node, which need not be running. */
async function runBeside(
  node: Node,
  command: string,
  containers: Containers,
  label: string,
): Promise<string> {
  const { machine, id: nodeId } = containers.of(node);
  const { engine } = machine;
  const { Config, HostConfig } = await containers.inspect(node);
  const id = await createContainer(engine, label, {
    ...{ Image: Config.Image, User: Config.User, Env: Config.Env, WorkingDir: Config.WorkingDir },
    Entrypoint: ['sh', '-c', command],
    HostConfig: {
      VolumesFrom: [nodeId],
      NetworkMode: HostConfig['NetworkMode'],
      LogConfig: { Type: 'json-file' },
    },
  });
  try {
    await engine.call('POST', `/containers/${id}/start`);
    const { StatusCode } = await engine.call<{ StatusCode: number }>('POST', `/containers/${id}/wait`);
    const output = (await containerLog(engine, id)).replace(/^\S+ /gm, ''); // without the timestamps
    if (StatusCode !== 0) throw new Error(`the command ended with exit code ${StatusCode}: ${output.trim()}`);
    return output;
  } finally {
    await engine.call('DELETE', `/containers/${id}?force=1`);
  }
}
