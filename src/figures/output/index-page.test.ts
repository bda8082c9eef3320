import assert from 'node:assert/strict';
import { test } from 'vitest';
import { indexPage } from './index-page.js';
import type { Entry, PagesJob } from './pages.js';

const SOURCE = { name: 'results/monday', checksum: 'new' };

function entry(name: string, changes: Partial<Entry> = {}): Entry {
  const texts = { title: name, question: 'How fast?', short: 'Short.', long: 'Long.' };
  return { name, order: 1, files: [`${name}.svg`], source: SOURCE, ...texts, ...changes };
}

function jobWith(mainFigures: string[], text = 'Failed requests'): PagesJob {
  const tiles = [{ label: text, value: '85%', detail: text }];
  const opening = { summary: text, tiles, remarks: [text], text };
  const answer = { title: text, setup: text, opening, mainFigures, source: SOURCE };
  return { dataset: 'monday', out: 'figures', hasAllFigures: true, answer };
}

const picturesOf = (page: string) => [...page.matchAll(/<img src="([^"]*)"/g)].map(([, file]) => file);

test('the figure of the first finding comes first, even a diagnostic, and no figure comes twice', () => {
  const entries = [entry('overview'), entry('baseline'), entry('errors', { isDiagnostic: true })];
  const page = indexPage(entries, jobWith(['not-drawn', 'errors', 'overview']));
  assert.deepEqual(picturesOf(page), ['errors.svg', 'overview.svg', 'baseline.svg']);
  assert.match(page, /<nav .*<h1>.*id="main-result".*85%.*<img/s);
  assert.doesNotMatch(page, /Diagnostics/);
});

test('figures of other data get neither the findings nor a path as their title', () => {
  const earlier = entry('overview', { source: { name: 'results/sunday', checksum: 'old' } });
  const page = indexPage([earlier], jobWith(['overview']));
  assert.match(page, /<h1>Figures of sunday</);
  assert.doesNotMatch(page, /85%/);
});

test('a figure of earlier data is not the main figure', () => {
  const earlier = entry('overview', { source: { name: 'results/sunday', checksum: 'old' } });
  const page = indexPage([earlier, entry('baseline')], jobWith(['overview', 'baseline']));
  assert.deepEqual(picturesOf(page), ['baseline.svg', 'overview.svg']);
});

test('a user’s text stays text in the header and the captions', () => {
  const text = '<script>alert(1)</script>';
  const page = indexPage([entry('overview', { short: text, long: text })], jobWith([], text));
  assert.doesNotMatch(page, /<script/);
});

test('a figure without a short caption folds all of a long one', () => {
  const long = 'A sentence. '.repeat(50);
  const page = indexPage([entry('overview', { short: long, long })], jobWith([]));
  assert.match(page, /<figcaption><details/);
});
