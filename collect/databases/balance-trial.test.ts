import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { test } from 'vitest';
import { systemClock } from '../observe/clock.js';
import { balanceTrial } from './balance-trial.js';
import { ETCD_PORT } from './postgres/index.js';

test('ten trials meet both places of etcd’s leader at five times of Patroni’s round', async (t) => {
  // the port of etcd is fixed, so each process takes loopback addresses of its own
  const nodes = ['primary', 'second', 'third'].map((name, i) => {
    const host = `127.${81 + i}.${(process.pid >> 8) & 255}.${process.pid & 255}`;
    return { name, address: { host, port: 9001, database: 'postgres' as const } };
  });
  let leader = 'second';
  for (const { name, address } of nodes) {
    const server = createServer(async (request, response) => {
      leader = ((await json(request)) as { targetID?: string }).targetID ?? leader;
      const kvs = [{ value: btoa(nodes[0]!.address.host) }];
      response.setHeader('connection', 'close');
      response.end(JSON.stringify({ header: { member_id: name }, leader, kvs }));
    });
    await once(server.listen(ETCD_PORT, address.host), 'listening');
    t.onTestFinished(() => server[Symbol.asyncDispose]());
  }

  const places: string[] = [];
  const waitsS: number[] = [];
  for (let trial = 1; trial <= 10; trial++) {
    leader = 'second';
    let waitS = 0;
    const sleep = async (ms: number) => {
      waitS += ms / 1000;
    };
    places.push(await balanceTrial(nodes, trial, { ...systemClock, sleep }, t.signal));
    waitsS.push(waitS);
  }
  assert.deepEqual(places, Array(5).fill(['second', 'primary']).flat());
  // a transfer adds a whole round
  assert.deepEqual(waitsS, [0, 10, 2, 12, 4, 14, 6, 16, 8, 18]);
});
