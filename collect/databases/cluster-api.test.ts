import assert from 'node:assert/strict';
import { afterEach, test, vi } from 'vitest';
import { agreeOnLeader } from './cluster-api.js';

afterEach(() => vi.unstubAllGlobals());

/** Whether the PostgreSQL nodes a, b and c agree. `named` has the leader in the etcd member of each, or `-`. */
function agree(named: string, primaries: string) {
  vi.stubGlobal('fetch', async (url: string) => {
    const { hostname, pathname } = new URL(url);
    const role = primaries.includes(hostname) ? 'primary' : 'replica';
    const leader = named['abc'.indexOf(hostname)]!;
    const kvs = leader === '-' ? [] : [{ value: btoa(leader) }];
    return Response.json(pathname === '/patroni' ? { state: 'running', role } : { kvs });
  });
  return agreeOnLeader(
    [...'abc'].map((name) => ({ name, address: { host: name, port: 9001, database: 'postgres' } })),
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
