import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { openClientDataset, openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { packagePath } from '../../common/paths.js';
import { FINDINGS_TABLES } from '../../format/tables/index.js';
import { markdownTable } from '../../format/tables/markdown.js';
import { withDataset } from '../../open/dataset.js';
import { datasetPage, pageFromData } from './dataset-page.js';
import { emptyMarkers } from './markdown.js';
import { packedPage } from './packed-page.js';

const client = await openClientDataset(afterFile);
const page = await datasetPage(client);

const row = (start: string) => page.split('\n').find((line) => line.startsWith(`| ${start} |`)) ?? '';

// writes take 12 ms with the throttle and 5 ms without; nothing is answered for 5 s after the crash
test('a new page has a title and all tables', () => {
  assert.match(page, /^<!-- .* -->\n\n<!-- title -->\n# .+\n<!-- \/title -->/);
  assert.match(row('Disk throttle, 100 kB/s | follower | writes'), /\| 2\.4× \([\d.]+ to [\d.]+\) \|/);
  assert.equal(
    row('Crash, 50 % | leader'),
    '| Crash, 50 % | leader | 3 | down for 5.0 s | 4.0 | 5.0 | 2.0 |',
  );
  assert.match(page, /\| Crash \| 0 \| 3 \| 0 \| 0 \| 0 \| stale read \|/);
  assert.match(page, /<!-- claims -->\n<!-- \/claims -->/, 'no run of the 2022 benchmark');
});

test('an update replaces the tables, and keeps the rest of the page', async () => {
  const changed = page
    .replace('stale read', 'nothing')
    .replace('## Notes', '## Notes\n\nMine: <!-- not a marker -->');
  assert.equal(
    await datasetPage(client, changed),
    page.replace('## Notes', '## Notes\n\nMine: <!-- not a marker -->'),
  );
});

test('a page with a legend links to the explanations, but its package has them, all tables, and no link that leads out', async () => {
  const own = 'See [the other](../other/README.md), [dqlite](https://dqlite.io) and `[code](../x)`.';
  const made = await datasetPage(
    client,
    `${own}\n\n${['legend', 'recovery'].map(emptyMarkers).join('\n\n')}\n`,
  );
  assert.match(made, /\]\(\S*docs\/reference\/tables\.md\)/);
  assert.ok(made.includes('| Crash, 50 % |') && !made.includes(FINDINGS_TABLES.recovery.about));

  writeFileSync(join(client.folder, 'README.md'), made);
  const packed = await packedPage(client, new Map());
  assert.ok(packed.startsWith('See the other, [dqlite](https://dqlite.io) and `[code](../x)`.'));
  assert.ok(packed.includes(FINDINGS_TABLES.recovery.about));
  assert.ok(packed.includes('| Crash | 0 | 3 |') && !made.includes('| Crash | 0 | 3 |'));
  assert.doesNotMatch(packed, /legend|How to read/);
});

test('the verdicts can be summed up in a line', async () => {
  assert.match(
    await datasetPage(client, emptyMarkers('verdicts')),
    /: 64 valid, 3 invalid, 2 not tested\.\n/,
  );
});

test('that line does not hide the writes that valid runs lost', async (context) => {
  const load = {
    durationS: 8,
    perS: 20,
    verify: { lost: { fromS: 1, toS: 2 } },
    run: { may_lose_writes: true, consistency_expected: 'none' },
  } as const;
  const page = await datasetPage(await openDatasetOfLoads(context, { load }), emptyMarkers('verdicts'));
  assert.match(page, /: 1 valid\. 10 writes lost; /);
});

test('a page without markers is kept, with the tables below it', async () => {
  const made = await datasetPage(client, '# My runs\n\nMade on a Monday.\n');
  assert.match(made, /^# My runs\n\nMade on a Monday\.\n\n<!-- [\s\S]*\| Crash \|/);
});

test('the notes of a page from version 0.1.0 are kept', async () => {
  const old = `<!-- Made from the data by "npm run dataset -- page": change the notes, and nothing else. -->

# Old title

| old | table |

## Notes

<!-- notes: yours, kept when this page is made again -->
- Made on a Monday.
<!-- /notes -->
`;
  const made = await datasetPage(client, old);
  assert.equal(made, page.replace('## Notes\n', '## Notes\n\n- Made on a Monday.\n'));
});

test('a page in an old code page is refused, since its letters would be lost', async (context) => {
  const folder = temporaryFolder(context);
  writeFileSync(join(folder, 'README.md'), 'Größe\n', 'latin1');
  await assertUserError(pageFromData(folder), /README\.md, line 1: expected text in UTF-8/);
});

test('signs with a meaning in Markdown are escaped in tables', () => {
  const table = markdownTable([{ scenario: 'a|b', fault: '__old__ <b>x\n# 2' }]);
  assert.equal(table.split('\n').at(-1), '| a\\|b | \\_\\_old\\_\\_ \\<b>x # 2 |');
  const signs = markdownTable([{ scenario: '$x$ &lt;b&gt; R&D ~~y~~' }]);
  assert.equal(signs.split('\n').at(-1), '| \\$x\\$ \\&lt;b\\&gt; R&D \\~\\~y\\~\\~ |');
});

test('code between backticks is not escaped, except for the bars that would end a cell', () => {
  const table = markdownTable([{ scenario: '`count(*)` * `a|b`', fault: '`a``b` <b> `' }]);
  assert.equal(table.split('\n').at(-1), '| `count(*)` \\* `a\\|b` | `a``b` \\<b> ` |');
});

test.for([
  ['figure-overveiw', /README\.md: unknown marker: figure-overveiw .*\nThere are: .*figure-timeline/],
  ['recovry', /README\.md: unknown marker: recovry .*\nThere are: .*verdicts/],
] as const)('the marker %s is refused', async ([name, message]) => {
  await assertUserError(datasetPage(client, emptyMarkers(name)), message);
});

test('the markers of packages are accepted', async () => {
  const names = ['opening', 'measure-again', 'figure-severity-levels'];
  const page = names.map(emptyMarkers).join('\n\n');
  assert.equal(await datasetPage(client, page), page);
});

test('a stored page keeps its picture of an unknown figure', async () => {
  const page = '<!-- figure-recovery -->\n<img src="recovery.png">\n<!-- /figure-recovery -->';
  assert.equal(await datasetPage(client, page), page);
});

test('a figure that only some datasets have is found', async () => {
  const attachments = new Map();
  const packed = await withDataset(packagePath('data/shipped/severity'), (opened) =>
    packedPage(opened, attachments),
  );
  assert.match(packed, /<img src="figure-severity-levels\.png"/);
});

test('the answer of a study of outages has its worst finding', async () => {
  const made = await withDataset(packagePath('data/shipped/databases'), datasetPage);
  assert.match(
    made,
    /<!-- answer -->\n.* 1 of 450 runs ended before recovery: 1 of the 10 in cowsql .*\(freeze\)/,
  );
});

test('a section that another tool has filled stays as it is', async () => {
  const contents = '<!-- toc -->\n- [Notes](#notes)\n<!-- /toc -->';
  const made = await withDataset(packagePath('data/shipped/example'), (data) =>
    datasetPage(data, `${contents}\n`),
  );
  assert.ok(made.includes(contents));
});
