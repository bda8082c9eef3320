import assert from 'node:assert/strict';
import { test } from 'vitest';
import { fakeJsonServers } from '../../test/helpers/fakes/fake-json-server.js';
import { systemClock } from '../observe/clock.js';
import { balanceTrial } from './balance-trial.js';
import { ETCD_PORT } from './postgres/index.js';

test('ten trials meet both places of etcd’s leader at five times of Patroni’s round', async (t) => {
  const names = ['primary', 'second', 'third'];
  let leader = 'second';
  const etcdOf =
    (name: string) =>
    ({ targetID }: { targetID?: string }) => {
      leader = targetID ?? leader;
      return { header: { member_id: name }, leader, kvs: [{ value: btoa('primary') }] };
    };
  const dial = await fakeJsonServers(
    Object.fromEntries(names.map((name) => [`${name}:${ETCD_PORT}`, etcdOf(name)])),
  );
  const nodes = names.map((name) => ({
    name,
    address: { host: name, port: 9001, dial, database: 'postgres' as const },
  }));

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
