import { Agent, get } from 'node:http';
import { text } from 'node:stream/consumers';
import type { Connection, Stack } from '../../../collect/model/stack.js';

const agent = new Agent({ keepAlive: true });

export function ask(node: string, path: string): Promise<string> {
  return new Promise<string>((resolve, reject) => {
    get(`http://${node}/${path}`, { agent }, (answer) =>
      text(answer).then(
        (body) => (answer.statusCode === 200 ? resolve(body) : reject(new Error(body))),
        reject,
      ),
    ).on('error', reject);
  });
}

async function expectAgreement(): Promise<void> {
  if ((await ask('first', 'leader')) !== (await ask('second', 'leader')))
    throw new Error('first has not joined');
}

async function connect(): Promise<Connection> {
  let node = await ask('second', 'leader');
  let hasLostNode = false;
  const send = async (path: string): Promise<string> => {
    if (hasLostNode && process.env['DEFECT'] === 'driver-throws') throw new TypeError('the pool is closed');
    if (hasLostNode && process.env['DEFECT'] === 'driver-hangs') return new Promise<never>(() => {});
    return ask(node, `data/${path}`).catch((error: NodeJS.ErrnoException) => {
      if (error.code) [node, hasLostNode] = ['second', true];
      throw error;
    });
  };
  return { read: async (key) => (await send(key)) || null, write: (key, value) => send(`${key}/${value}`) };
}

/** It promises the least and names no leader, so that a defect has to be found without their help. */
export default {
  name: 'A store with known defects',
  nodes: ['first', 'second'],
  promises: 'none',
  recoversWithinS: 2,
  setUp: expectAgreement,
  connect,
  connectToVerify: () => expectAgreement().then(connect),
} satisfies Stack;
