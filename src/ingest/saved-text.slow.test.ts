// However a file was saved, it gives the same requests directly and through a query, or the cause why it cannot.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { test } from 'vitest';
import { readLog, writeFiles } from '../../test/helpers/data/logs.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { ingest } from './ingest.js';

const LOG =
  'database,sent_s,latency_ms\nGröße,0.5,4.25\nGröße,1,5\nGröße,2,6\netcd,0,7\netcd,1,8\netcd,2,9\n';
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
const withCommas = (separator: string) => LOG.replaceAll(',', separator).replaceAll('.', ',');

test.for(
  Object.entries({
    'UTF-8 with a mark': `\ufeff${LOG}`,
    'UTF-16 with CRLF': utf16(LOG.replaceAll('\n', '\r\n')),
    'UTF-16 with the high byte first': utf16(LOG).swap16(),
    'UTF-16 with gzip': gzipSync(utf16(LOG)),
    CR: LOG.replaceAll('\n', '\r'),
    spaces: LOG.replaceAll(',', ' '),
    'decimal commas between semicolons': withCommas(';'),
    'decimal commas between tabs': withCommas('\t'),
  }),
)('a log in %s is read', async ([, content], context) => {
  for (const query of [undefined, 'from data']) {
    const { runs, column } = await readLog(context, content, { query });
    assert.deepEqual(
      runs.map(({ database }) => database),
      ['Größe', 'etcd'],
    );
    assert.deepEqual(column('latencyMs'), [4.25, 5, 6, 7, 8, 9]);
  }
});

test.for([LOG, 'sent_s,latency_µs\n0,4\n1,5\n'])(
  'names in a legacy encoding are refused: %j',
  async (text, context) => {
    const folder = writeFiles(context, { 'a.csv': Buffer.from(text, 'latin1') });
    for (const query of [undefined, 'from data'])
      await assertUserError(
        ingest({ paths: [join(folder, 'a.csv')], out: join(folder, 'out'), query }),
        /expected text in UTF-8/,
      );
  },
);

const DEEP = `${'{"a":'.repeat(50_000)}1${'}'.repeat(50_000)}`;

test.for(
  Object.entries({
    'a document': `[\n{"ops_per_sec": 5, "more": ${DEEP}}\n]\n`,
    'a table in JSON Lines': `{"ops_per_sec": 5}\n{"ops_per_sec": 6, "more": ${DEEP}}\n`,
    'a log in JSON Lines': `{"sent_s": 0, "latency_ms": 5}\n{"sent_s": 1, "latency_ms": 5, "more": ${DEEP}}\n`,
  }),
)('%s that is nested too deeply is refused', async ([, text], context) => {
  const folder = writeFiles(context, { 'a.json': text });
  for (const query of [undefined, 'from data'])
    await assertUserError(
      ingest({ paths: [join(folder, 'a.json')], out: join(folder, 'out'), query }),
      /nested too deeply/,
    );
});
