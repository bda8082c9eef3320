import assert from 'node:assert/strict';
import { test } from 'vitest';
import { fillNumbers } from './fill.js';

const fill = (text: string): Promise<string> =>
  fillNumbers('page.md', text, { runs: async () => 1382, outage: async () => '5 to 7 s' });

test('stale and empty markers get their numbers', async () => {
  assert.equal(
    await fill('In <!--=runs-->12<!--/--> runs, it took <!--=outage--><!--/-->.'),
    'In <!--=runs-->1,382<!--/--> runs, it took <!--=outage-->5 to 7 s<!--/-->.',
  );
});

test.for([
  'It took <!--=outage-->5 to 7 s<!--/--> in all <!--=runs-->1,382<!--/--> runs.',
  '- All <!--=runs-->1,382<!--/--> runs had 3 nodes.',
  'Write `<!--=name-->26<!--/-->`, or:\n\n```\n<!--=name-->\n```',
  '<!-- table -->\n| 1 |\n<!-- /table -->',
])('a page whose numbers are current is unchanged: %j', async (text) => {
  assert.equal(await fill(text), text);
});

test.for(['rnus', 'constructor'])('the unknown marker %s is an error', async (name) => {
  await assert.rejects(fill(`# Title\nIn <!--=${name}-->1<!--/--> runs`), new RegExp(`page.md:2: .*${name}`));
});

test.for(['In <!--=runs-->1 runs', 'In 1<!--/--> runs', 'In <!-- =runs -->1<!-- / --> runs'])(
  'an incomplete marker is an error: %s',
  async (text) => {
    await assert.rejects(fill(text), /page.md:1: incomplete marker/);
  },
);

test.for(['', '  ', '- ', '1. ', '> '])('a marker after only %j would begin an HTML block', async (start) => {
  await assert.rejects(fill(`In\n${start}<!--=runs-->1<!--/--> runs`), /page.md:2: .*begins a line/);
});
