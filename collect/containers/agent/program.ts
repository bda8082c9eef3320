// The agent: runs on a machine that the collector cannot reach directly. It reads files in /proc and /sys, and relays TCP connections,
// over its standard input and output. It opens no port, and starts no process for a sample.

import { request } from 'node:http';
import { connect, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { readIfThere } from '../../../src/common/read-if-there.js';
import { preciseUnixNs } from '../../observe/host-clock.js';
import { ownCpuNs } from '../../observe/host-cpu.js';
import { type CleanUp, MAX_SILENCE_MS, parseMessage, type Request, type Response } from './protocol.js';

const MAX_SWEEPS = 10;
const sockets = new Map<number, Socket>();

await serve();
const cleanUpJson = process.env['CLEAN_UP'];
if (cleanUpJson) await removeContainers(JSON.parse(cleanUpJson));
process.exit();

/** Returns when the collector is gone. */
async function serve(): Promise<void> {
  const lines = createInterface({ input: process.stdin });
  const silence = setTimeout(() => lines.close(), MAX_SILENCE_MS);
  process.stdout.on('error', () => lines.close());
  for await (const line of lines) {
    silence.refresh();
    const message = parseMessage<Request>(line);
    if (message) handle(message);
  }
}

function handle(message: Request): void {
  const { id } = message;
  switch (message.type) {
    case 'read': {
      const unixNs = String(preciseUnixNs());
      const files = Object.fromEntries(message.paths.map((path) => [path, readIfThere(path)]));
      send({ type: 'reading', id, unixNs, files, ownCpuNs: message.wantsOwnCpu ? ownCpuNs() : undefined });
      break;
    }
    case 'connect':
      relay(id, connect({ host: message.host, port: message.port, noDelay: true }));
      break;
    case 'data':
      sockets.get(id)?.write(message.base64, 'base64');
      break;
    case 'close':
      sockets.get(id)?.destroy();
  }
}

function relay(id: number, socket: Socket): void {
  sockets.set(id, socket);
  socket.on('data', (bytes) => send({ type: 'data', id, base64: bytes.toString('base64') }));
  socket.on('error', () => {}); // the message `close` reports it
  socket.on('close', () => {
    sockets.delete(id);
    send({ type: 'close', id, error: socket.errored?.message });
  });
}

function send(response: Response): void {
  process.stdout.write(`${JSON.stringify(response)}\n`);
}

/** Every fault ends with its containers. The engine may still be creating one, so this repeats until it finds none. */
async function removeContainers({ socket, labelName, campaign, ownLabel }: CleanUp): Promise<void> {
  type Container = { Id: string; Labels: Record<string, string> | null };
  const isOfCampaign = ({ Labels }: Container) => {
    const label = Labels?.[labelName] ?? '';
    return label !== ownLabel && (label === campaign || label.startsWith(`${campaign}_job`));
  };
  for (let sweep = 0; sweep < MAX_SWEEPS; sweep++) {
    const all: Container[] = JSON.parse(await callEngine(socket, 'GET', '/containers/json?all=1'));
    const leftovers = all.filter(isOfCampaign);
    if (leftovers.length === 0) return;
    await Promise.all(
      leftovers.map(({ Id }) => callEngine(socket, 'DELETE', `/containers/${Id}?force=1&v=1`)),
    );
    await sleep(500);
  }
}

function callEngine(socketPath: string, method: string, path: string): Promise<string> {
  return new Promise((resolve, reject) => {
    request({ socketPath, method, path }, (response) => resolve(text(response)))
      .on('error', reject)
      .end();
  });
}
