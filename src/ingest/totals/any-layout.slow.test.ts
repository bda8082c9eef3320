import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { groupBy } from '../../common/group.js';
import { createRandom, shuffled } from '../../common/random.js';
import { discoverRuns } from '../ingest.js';
import { UnclearFile } from '../unclear-file.js';

type Cells = Record<string, string | number>;
type Run = { parameters: Cells; results: Cells };

const flat = (runs: Run[]) => runs.map(({ parameters, results }) => ({ ...parameters, ...results }));
const csv = (rows: Cells[], separator = ',') =>
  [Object.keys(rows[0]!), ...rows.map(Object.values)].map((cells) => `${cells.join(separator)}\n`).join('');

const LAYOUTS: Record<string, (runs: Run[]) => string> = {
  plain: (runs) => csv(flat(runs)),
  'results first': (runs) => csv(runs.map(({ parameters, results }) => ({ ...results, ...parameters }))),
  'an index': (runs) => csv(flat(runs).map((row, i) => ({ '': i, ...row }))),
  'a title': (runs) => `Throughput in May\n\n${csv(flat(runs), '\t')}`,
  'merged cells': (runs) =>
    csv(
      flat(runs).map((row, i, rows) =>
        row['fault'] === rows[i - 1]?.['fault'] ? { ...row, fault: '' } : row,
      ),
    ),
  long: (runs) =>
    csv(
      runs.flatMap(({ parameters, results }) =>
        Object.entries(results).map(([metric, value]) => ({ ...parameters, metric, value })),
      ),
    ),
  nested: (runs) => JSON.stringify({ host: 'a', runs }, null, 2),
  'nested lines': (runs) => runs.map((run) => `${JSON.stringify(run)}\n`).join(''),
};

/** Each run has a throughput of its own, by which it is found again. */
function studyOf(random: () => number) {
  const pick = <T>(values: T[]) => shuffled(values, random)[0]!;
  const [name, levels] = pick<[string, (string | number)[]]>([
    ['nodes', [3, 5, 7]],
    ['failed_nodes', [0, 1, 2]],
    ['value_size', [128, 4096]],
    ['disk', ['ssd', 'hdd']],
    ['keys', [1000]],
  ]);
  const extras = shuffled<[string, () => number]>(
    [
      ['retries', () => pick([0, 0, 0, 1, 2, 17, 243])],
      ['hit_rate', () => Number(random().toFixed(4))],
      ['p95_ms', () => pick([8, 9, 10])],
      ['bytes', () => Math.round(1e7 * random())],
    ],
    random,
  ).slice(pick([1, 2, 3]));
  const [loads, trials, isNumbered] = [pick([[8], [1, 4, 16]]), pick([[1], [1, 2, 3]]), pick([true, false])];
  const configurations = ['none', 'leader_crash'].flatMap((fault) =>
    levels.flatMap((level) => loads.map((clients) => ({ fault, [name]: level, clients }))),
  );
  const study = configurations.map((configuration, i) =>
    trials.map((trial) => ({
      parameters: { ...configuration, ...(isNumbered && { trial }) },
      results: {
        tps: 1000 + 10 * i + trial,
        mean_us: 500 * (i + 1),
        ...Object.fromEntries(extras.map(([extra, draw]) => [extra, draw()])),
      },
    })),
  );
  return { study, parameter: name };
}

test.for(Object.entries(LAYOUTS))(
  'known results are read correctly, or refused with the cause: %s',
  async ([name, write], context) => {
    const random = createRandom(name.length);
    for (let round = 0; round < 25; round++) {
      const { study, parameter } = studyOf(random);
      const text = write(study.flat());
      const paths = [join(writeFiles(context, { 'a.txt': text }), 'a.txt')];
      const { runs } = await discoverRuns({ paths }).catch((error) => {
        assert.ok(error instanceof UnclearFile, `${error}\n${text}`);
        assert.match(error.message, /differ only in/, text);
        assert.ok(name === 'results first' || !text.includes('trial'), text);
        return discoverRuns({ paths, columns: `parameters=${parameter}` });
      });
      const read = groupBy(runs, ({ row }) => [row.scenario, row.workers, row.client_settings].join());
      assert.deepEqual(
        [...read.values()]
          .map((trials) =>
            trials
              .map(({ row, totals }) =>
                [
                  row.fault === 'none',
                  row.workers,
                  totals?.[0]?.throughput_per_s,
                  totals?.[0]?.mean_ms,
                ].join(),
              )
              .sort(),
          )
          .sort(),
        study
          .map((trials) =>
            trials.map(({ parameters, results }) =>
              [parameters.fault === 'none', parameters.clients, results.tps, results.mean_us / 1000].join(),
            ),
          )
          .sort(),
        text,
      );
      assert.doesNotMatch([...read.keys()].join(), /retries|hit_rate|p95|bytes/, text);
    }
  },
);
