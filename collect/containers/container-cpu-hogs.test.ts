import assert from 'node:assert/strict';
import { test } from 'vitest';
import { nodeNamed } from '../model/node.js';
import type { ReadFile } from '../observe/cgroup.js';
import { containerCpuHogs } from './container-cpu-hogs.js';
import type { Machine } from './machine.js';

test('a CPU hog is frozen only after its program has replaced that of the container runtime', async () => {
  const commandLines = ['runc\0init', '', 'sh\0-c\0while :; do :; done'];
  let unreadAtFreeze: number | undefined;
  const machine = {
    engine: { call: async () => ({ Id: 'id', State: { Pid: 7 } }) },
    read: async (parse: (read: ReadFile) => unknown) => parse(() => commandLines.shift()),
    groupOf: async () => () => '/hog',
    cgroups: {
      async freeze() {
        unreadAtFreeze = commandLines.length;
      },
    },
  } as unknown as Machine;
  await containerCpuHogs(1, undefined, {
    nodes: [nodeNamed('a')],
    machineOf: () => machine,
    image: '',
    label: 'a=b',
  });
  assert.equal(unreadAtFreeze, 0);
});
