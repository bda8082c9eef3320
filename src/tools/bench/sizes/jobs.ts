import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packagePath } from '../../../common/paths.js';
import { type Command, ownCommand, PYTHON } from '../measure-commands.js';
import type { Input } from './inputs.js';

/** An input at one size. */
export interface Files {
  name: string;
  input: Input;
  folder: string;
  results: string;
  /** The same input with other random numbers. */
  otherResults: string;
  /** Made from `results`. */
  dataset: string;
  /** Is removed before each command. */
  out: string;
}

export interface Job {
  command(files: Files): Command;
  /** The inputs for which pandas or seaborn do the same job. Default: none. */
  hasPeer?: readonly string[];
}

export function flagsOf({ options: { fault, role, injectAt } }: Input): string[] {
  return fault ? ['--fault', fault, '--role', String(role), '--inject-at', String(injectAt)] : [];
}

const withResults = (command: string, { input, results }: Files, ...rest: string[]): Command =>
  ownCommand(command, '--data', results, ...flagsOf(input), ...rest);

const libraryCall =
  (call: string) =>
  ({ name, results, out }: Files): Command => [
    process.execPath,
    packagePath('dist/src/tools/bench/sizes/library.js'),
    ...[call, name, results, out],
  ];

/** A built-in figure, a plot, a table and a number. */
function paperCommand({ input, folder, dataset, out }: Files): Command {
  const file = join(folder, 'paper.yml');
  const plot = { mark: 'boxplot', x: 'throughput_per_s', y: 'database' };
  const paper = {
    out,
    defaults: { data: dataset },
    figures: { main: { figure: input.figure }, own: { sql: 'from performance', plot } },
    tables: {
      means: { sql: 'select kind, avg(throughput_per_s) as mean from performance group by all order by all' },
    },
    numbers: { runs: 'select count(*) from runs' },
  };
  writeFileSync(file, JSON.stringify(paper));
  return ownCommand('figures', '--paper', file);
}

const ALL_INPUTS = ['runs', 'sweep', 'log', 'series'];

export const JOBS: Readonly<Record<string, Job>> = {
  // of a log or a series, `summary` also finds the outages
  summary: { command: (files) => withResults('summary', files), hasPeer: ['runs', 'sweep'] },
  figures: {
    command: (files) => withResults('figures', files, '--only', files.input.figure, '--out', files.out),
    hasPeer: ALL_INPUTS,
  },
  paper: { command: paperCommand },
  report: { command: ({ dataset, out }) => ownCommand('report', '--data', dataset, '--out', out) },
  ingest: {
    command: ({ input, results, out }) => ownCommand('ingest', results, ...flagsOf(input), '--out', out),
  },
  pack: { command: ({ dataset, out }) => ownCommand('dataset', 'pack', dataset, out) },
  compare: {
    command: ({ input, results, otherResults, out }) =>
      ownCommand('compare', results, otherResults, ...flagsOf(input), '--out', out),
  },
  openDataset: { command: libraryCall('openDataset'), hasPeer: ALL_INPUTS },
  plot: { command: libraryCall('plot'), hasPeer: ALL_INPUTS },
  summarize: { command: libraryCall('summarize'), hasPeer: ALL_INPUTS },
};

export function peerCommand(job: string, { name, results, out }: Files): Command {
  return [PYTHON, packagePath('src/tools/bench/sizes/peer.py'), job, name, results, out];
}
