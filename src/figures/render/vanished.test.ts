import assert from 'node:assert/strict';
import { test } from 'vitest';
import { renderRaw } from './render.js';
import type { Spec } from './spec.js';

async function noteOf(spec: object, x: object = {}, values = [20, 50]): Promise<string> {
  const data = { values: values.map((ms, node) => ({ ms, node })) };
  const encoding = { x: { field: 'ms', type: 'quantitative', ...x }, y: { field: 'node', type: 'nominal' } };
  return (await renderRaw({ width: 200, data, encoding, ...spec } as Spec)).note ?? '';
}

test('warns of bars that begin at 0 on a log axis, even if their labels remain', async () => {
  const layer = [{ mark: 'bar' }, { mark: { type: 'text', text: 'label' } }];
  assert.match(await noteOf({ layer }, { scale: { type: 'log', domainMin: 0 } }), /all bars .*vanish/);
  assert.match(await noteOf({ layer }, { scale: { type: 'log', domainMin: 1 } }), /all bars .*vanish/);
  assert.equal(await noteOf({ layer }, { scale: { type: 'log', domainMin: 1 }, stack: null }), '');
});

test.for(['bar', 'point', 'line', 'tick'])('warns if every %s is outside the domain', async (type) => {
  const mark = { type, clip: true };
  assert.match(await noteOf({ mark }, { scale: { domain: [100, 200] } }), /outside its axes/);
  assert.equal(await noteOf({ mark }, { scale: { domain: [30, 200] } }), '');
});

test('warns if a filter leaves no row', async () => {
  const spec = { mark: 'point', transform: [{ filter: 'datum.ms > 99' }] };
  assert.match(await noteOf(spec, { scale: { domain: [0, 100] } }), /no mark/);
});

test('does not warn of zeros, round corners, boxes, or a line that only crosses the plot', async () => {
  assert.equal(await noteOf({ mark: 'bar' }, { scale: { domain: [0, 1] } }, [0, 0]), '');
  assert.equal(await noteOf({ mark: { type: 'bar', cornerRadiusEnd: 3 } }), '');
  assert.equal(await noteOf({ mark: 'boxplot' }), '');
  assert.equal(await noteOf({ mark: { type: 'line', clip: true } }, { scale: { domain: [30, 40] } }), '');
});
