import assert from 'node:assert/strict';
import { test } from 'vitest';
import { fakeJsonServers } from '../../test/helpers/fakes/fake-json-server.js';
import { agreeOnLeader } from './cluster-api.js';

/** Whether the PostgreSQL nodes a, b and c agree. `named` has the leader in the etcd member of each, or `-`. */
async function agree(named: string, primaries: string) {
  const servers: Record<string, () => object> = {};
  for (const [i, host] of [...'abc'].entries()) {
    const leader = named.charAt(i);
    servers[`${host}:2379`] = () => ({ kvs: leader === '-' ? [] : [{ value: btoa(leader) }] });
    servers[`${host}:8008`] = () => ({
      state: 'running',
      role: primaries.includes(host) ? 'primary' : 'replica',
    });
  }
  const dial = await fakeJsonServers(servers);
  return agreeOnLeader(
    [...'abc'].map((name) => ({ name, address: { host: name, port: 9001, dial, database: 'postgres' } })),
  );
}

test('nodes agree once all name one of them, and only that one takes writes', async () => {
  assert.equal(await agree('bbb', 'b'), true);
  assert.equal(await agree('abb', 'ab'), false, 'a is cut off');
  assert.equal(await agree('bbb', 'ab'), false, 'a has not stepped down yet');
  assert.equal(await agree('bbb', ''), false, 'b is not promoted yet');
  assert.equal(await agree('---', ''), false);
  assert.equal(await agree('ddd', ''), false, 'the leader does not run');
});
