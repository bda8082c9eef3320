import { UserError } from '../../../src/common/errors.js';
import type { Engine } from '../../docker/api.js';
import { containerLog, createContainer } from '../../docker/containers.js';

export interface Place {
  readonly engine: Engine;
  /** An image of Debian. */
  readonly image: string;
  readonly label: string;
  readonly labels: Record<string, string>;
}

interface Job {
  /** What the script does, for the error message. */
  readonly purpose: string;
  readonly script: string;
  readonly args?: readonly string[];
  readonly mounts: readonly { Type?: 'volume'; Source: string; Target: string; ReadOnly?: boolean }[];
}

/** Runs a script in a container without a network. There it can keep the owners of files, and remove those of root, whoever the user is. */
export async function runAsRoot({ engine, image, label, labels }: Place, job: Job): Promise<void> {
  const id = await createContainer(engine, label, {
    Image: image,
    Entrypoint: ['bash', '-e', '-o', 'pipefail', '-c', job.script, 'bash', ...(job.args ?? [])],
    User: '0',
    Labels: labels,
    NetworkDisabled: true,
    HostConfig: {
      NetworkMode: 'none',
      Mounts: job.mounts.map((mount) => ({ Type: 'bind', ...mount })),
      LogConfig: { Type: 'json-file' },
      SecurityOpt: ['label=disable'],
    },
  });
  try {
    await engine.call('POST', `/containers/${id}/start`);
    const { StatusCode } = await engine.call<{ StatusCode: number }>('POST', `/containers/${id}/wait`);
    if (StatusCode !== 0) throw new UserError(`could not ${job.purpose}:\n${await containerLog(engine, id)}`);
  } finally {
    await engine.call('DELETE', `/containers/${id}?force=1`);
  }
}
