import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { test } from 'vitest';
import { START_NS, temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { formatOutputFile } from '../../test/helpers/data/output-file.js';
import { UserError } from '../common/errors.js';
import { type BenchmarkOutput, parseBenchmarkFile, readBenchmarkFile } from './benchmark-file.js';

/** Reads a results file, and prints it again. */
function read(written: string | Uint8Array): BenchmarkOutput & { text: string } {
  const content = parseBenchmarkFile('file', Buffer.from(written));
  const { seconds, nanoseconds, latencies, errors } = content;
  const starts = Array.from(
    seconds,
    (second, i) => BigInt(second) * 1_000_000_000n + BigInt(nanoseconds[i]!),
  );
  const measured = starts.length - errors.length;
  return {
    ...content,
    text: formatOutputFile({
      measurements: starts.slice(0, measured).map((start, i) => [start, BigInt(latencies[i]!)] as const),
      errors: errors.map((message, i) => [starts[measured + i]!, message] as const),
    }),
  };
}

const GOOD = `n 2
n_err 1
avg [ms] 4.163800
max [ms] 5.004400
min [ms] 3.323200
measurements [timestamp in ns] [ms]
1651335639619009100 5.004400
1651335639628499400 3.323200

errors
1651335639600344400 database is locked

`;

test('a results file can be printed again byte for byte', () => {
  const result = read(GOOD);
  assert.equal(result.text, GOOD);
  assert.deepEqual([result.lines, result.lines_kept, result.lines_layout, result.lines_cut], [12, 3, 9, 0]);
  assert.equal(result.isComplete, true);
});

test('latencies of any length keep every nanosecond', () => {
  const latencies = [1n, 999_999n, 1_000_000n, 99_999_999n, 1_234_567_890n, 16_500_000_000_123n];
  const measurements = latencies.map((latency, i) => [START_NS + BigInt(i), latency] as const);
  const written = formatOutputFile({ measurements, errors: [] });
  assert.equal(read(written).text, written);
});

test('a message may have several lines', () => {
  const messages = ['EOF', 'no leader:\n  10.0.0.1: EOF\n  x', 'EOF'];
  const errors = messages.map((message, i) => [START_NS + BigInt(i), message] as const);
  const written = formatOutputFile({ measurements: [], errors });
  const result = read(written);
  assert.equal(result.text, written);
  assert.deepEqual([result.errors, result.lines_kept, result.lines_layout], [messages, 5, 9]);
  const more = written.replace('  x\n', `${START_NS} x\n`);
  assert.throws(() => read(more), /line 2:.*n_err\D*3\b.*\b4\b/);
});

/** What editors, Git on Windows and archives make of a results file. */
const SAVED: Record<string, string | Buffer> = {
  'line ends of Windows': GOOD.replaceAll('\n', '\r\n'),
  'line ends of both kinds': GOOD.replace('5.004400\n1', '5.004400\r\n1'),
  'a byte-order mark': `\ufeff${GOOD}`,
  'UTF-16': Buffer.from(`\ufeff${GOOD}`, 'utf16le'),
  'blanks at the ends of lines': GOOD.replaceAll(/(?<=.)$/gm, ' '),
  'no blank line at its end': GOOD.trimEnd().concat('\n'),
  'more blank lines at its end': `${GOOD}\n  \n`,
  'gzip around it': gzipSync(GOOD),
};

test('a results file that another program saved is read like the original', async (context) => {
  const withChecksum = async (output: BenchmarkOutput) => ({ ...output, sha256: await output.sha256 });
  const file = join(temporaryFolder(context), '0-exec-1700000060');
  const expected = await withChecksum(parseBenchmarkFile(file, Buffer.from(GOOD)));
  for (const [how, content] of Object.entries(SAVED)) {
    writeFileSync(file, content);
    assert.deepEqual(await withChecksum(readBenchmarkFile(file)), expected, how);
  }
  writeFileSync(file, GOOD.slice(0, 200).replaceAll('\n', '\r\n'));
  assert.equal(readBenchmarkFile(file).isComplete, false);
});

const wrong: Record<string, [change: (good: string) => string, message: RegExp]> = {
  'letters in a start': [
    (t) => t.replace('1651335639628499400', '165133563962849x400'),
    /^file, line 8: expected "<start, ns since 1970> <ms with six decimals>", .*165133563962849x400/,
  ],
  'letters in a latency': [(t) => t.replace('3.323200\n\n', '3.3e3200\n\n'), /^file, line 8: expected/],
  'too few decimals': [(t) => t.replace('3.323200\n\n', '3.3232\n\n'), /line 8/],
  'a leading zero': [(t) => t.replace('00 3.323200', '00 03.323200'), /line 8/],
  'a negative latency': [(t) => t.replace('00 3.323200', '00 -3.323200'), /line 8/],
  'a huge latency': [(t) => t.replace('00 3.323200', '00 99999999999.323200'), /line 8/],
  'a time in another century': [
    (t) => t.replace('1651335639628499400', '9651335639628499400'),
    /line 8: expected/,
  ],
  'a wrong n': [(t) => t.replace('n 2', 'n 3'), /line 1: the header says n is 3, but the lines give 2/],
  'a wrong n_err': [(t) => t.replace('n_err 1', 'n_err 0'), /line 2: the header says n_err is 0/],
  'a wrong average': [(t) => t.replace('4.163800', '4.163801'), /line 3: the header says avg/],
  'a wrong maximum': [(t) => t.replace('max [ms] 5.0044', 'max [ms] 5.0045'), /line 4: the header says max/],
  'a wrong minimum': [(t) => t.replace('min [ms] 3.3232', 'min [ms] 3.3231'), /line 5: the header says min/],
  'another header': [
    (t) => t.replace('avg [ms]', 'mean [ms]'),
    /line 3: expected a line such as "avg \[ms\]/,
  ],
  'a huge count': [
    (t) => t.replace('n 2', 'n 99999999999999999999'),
    /line 1: expected a line such as "n 2"/,
  ],
  'text after the end': [(t) => `${t}n 1\n`, /line 13: expected the end of the file, received "n 1"/],
  'an error without a time': [
    (t) => t.replace('1651335639600344400 ', ''),
    /line 11: expected "<start, ns since 1970> <message>"/,
  ],
  'a control character': [
    (t) => t.replace('is locked', 'is\u0000locked'),
    /line 11: expected printable text/,
  ],
};

for (const [name, [change, message]] of Object.entries(wrong)) {
  test(`${name}: the error names the place`, () => {
    assert.throws(
      () => read(change(GOOD)),
      (error: Error) => {
        assert.ok(error instanceof UserError);
        assert.match(error.message, message);
        return true;
      },
    );
  });
}

const time = fc.bigInt({ min: 0n, max: 3_600_000_000_000n }).map((ns) => START_NS + ns);
const latency = fc.oneof(
  fc.bigInt({ min: 0n, max: 3_000_000n }),
  fc.bigInt({ min: 0n, max: 20_000_000_000n }),
);
const message = fc.oneof(
  fc.constant('database is locked'),
  fc.string({ unit: 'grapheme', maxLength: 40 }).filter((words) => [...words].every((c) => c >= ' ')),
);
const results = fc
  .record({
    measurements: fc.array(fc.tuple(time, latency), { maxLength: 12 }),
    errors: fc.array(fc.tuple(time, message), { maxLength: 6 }),
  })
  .map(formatOutputFile);

test('property: all measurements are printed again byte for byte', async () => {
  await fc.assert(
    fc.property(results, (written) => {
      const result = read(written);
      assert.equal(result.text, written);
      assert.equal(result.lines, written.split('\n').length - 1);
      assert.equal(result.lines, result.lines_kept + result.lines_layout + result.lines_cut);
    }),
    { numRuns: 3000 },
  );
});

test('property: a file that was cut is not complete, and its lines still add up', async () => {
  await fc.assert(
    fc.property(results, fc.nat(), (written, place) => {
      const bytes = Buffer.from(written);
      const result = read(bytes.subarray(0, place % (bytes.length - 1)));
      assert.equal(result.isComplete, false);
      assert.equal(result.lines, result.lines_kept + result.lines_layout + result.lines_cut);
      assert.ok(result.lines_kept <= written.split('\n').length);
    }),
    { numRuns: 3000 },
  );
});

test('property: a changed byte is refused with its place, unless no check can notice it', async () => {
  await fc.assert(
    fc.property(results, fc.nat(), fc.integer({ min: 0, max: 255 }), (written, place, byte) => {
      const bytes = Buffer.from(written);
      bytes[place % bytes.length] = byte;
      try {
        const result = read(bytes);
        // the change was in a start, in a message, or cut the file
        if (result.isComplete) assert.deepEqual(Buffer.from(result.text).subarray(0, bytes.length), bytes);
      } catch (error) {
        assert.ok(error instanceof UserError, String(error));
        assert.match(error.message, /^file, line \d+: /);
      }
    }),
    { numRuns: 4000 },
  );
});
