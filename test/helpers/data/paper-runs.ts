import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCli } from '../run-cli.js';
import { temporaryFolder } from './made-up-runs.js';

/** Each configuration has three trials: its throughput, and 10 and 50 more. So the mean is 20 more, and the median 10. */
const RUNS = [
  'system,fault,role,clients,batch,status,throughput',
  ...Object.entries({ Kestrel: 2500, Raft: 1000, EPaxos: 700 }).flatMap(([system, rate]) =>
    [
      `none,,32,1,ok,${rate}`,
      `none,,8,1,ok,${rate / 5}`,
      `flood,leader,32,1,ok,${rate / 2}`,
      `none,,32,9,ok,${rate * 3}`,
    ].flatMap((run) =>
      [0, 10, 50].map((more) => `${system},${run.replace(/\d+$/, (base) => String(Number(base) + more))}`),
    ),
  ),
  'Raft,flood,leader,32,1,crashed,',
].join('\n');

/** A folder with results.csv, in which commands run. */
export function paperFolder(context: Parameters<typeof temporaryFolder>[0]) {
  const cwd = temporaryFolder(context);
  const write = (file: string, text: string) => writeFileSync(join(cwd, file), text);
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
  const run = (...args: string[]) => runCli(args, { cwd });
  const draw = (paper: string, ...options: string[]) => {
    write('paper.yml', paper);
    return run('figures', '--paper', 'paper.yml', ...options);
  };
  write('results.csv', `${RUNS}\n`);
  return { cwd, write, read, run, draw };
}

export const PAPER_START = `out: figs
defaults: { data: results.csv, where: workers = 32 and batch = 1, labels: { Kestrel: Ours } }
`;

export const PAPER = `${PAPER_START}figures:
  leader: { figure: leader-throughput, layout: grouped, where: batch = 1 and database <> 'Raft' }
  own:
    where: batch = 1 and workers = 32 and database <> 'Kestrel'
    sql: from performance where fault = 'none'
    plot: { mark: bar, x: throughput_per_s, y: { field: database, sort: [EPaxos] }, center: median, spread: range }
    caption: Without Kestrel.
tables:
  wide:
    sql: pivot (select fault, database, throughput_per_s from performance) on database using avg(throughput_per_s) order by fault;
    bold: max
numbers:
  speedup: >
    select median(throughput_per_s) filter (database = 'Kestrel') / median(throughput_per_s) filter (database = 'Raft')
    from performance where fault = 'none'
`;
