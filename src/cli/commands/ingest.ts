import type { IngestOptions } from '../../ingest/ingest.js';
import { choice, type DefineCommand, positiveInteger, seconds } from '../options.js';

export const ingest: DefineCommand = (program) => {
  program
    .command('ingest')
    .description(
      'make a dataset from runs that were recorded with collect, or from the logs of your own load',
    )
    .argument(
      '<paths...>',
      'folders written by collect (such as data/campaign); logs with a row for each request (a table in CSV, JSON Lines or Parquet, or from pgbench, k6, vegeta, hey, YCSB, go-ycsb or JMeter), or folders of them; Jepsen histories; folders with output files of dqlite-benchmark. Subfolders are included',
    )
    .requiredOption('--out <dir>', 'folder for the dataset. An existing dataset there is replaced')
    .option(
      '--mapping <file>',
      'a CSV file that describes runs without a capture, with a row for each folder or file. Columns: folder, scenario, and optionally database, fault, target_role, inject_at_s, lift_at_s, severity, severity_unit, workers, duration_s, workload',
    )
    .option(
      '--columns <role=name,...>',
      'which column of a log holds what, such as start=ts:ms,latency=dur:us. Roles: due, start, end, latency, outcome, error, kind, client, run. Units: s, ms, us, ns',
    )
    .option(
      '--values <meaning=value,...>',
      'what the values of a log mean, such as ok=done+cached,read=lookup. Meanings: ok, fail (it had no effect), read, write',
    )
    .option(
      '--one-run',
      'the logs in a folder are together one run, such as those of a tool that was started again',
    )
    .option('--database <name>', 'the system under the load of a log')
    .option('--scenario <name>', 'a name for what was tried; several logs are then its trials')
    .option('--fault <name>', 'the fault during a log: one of this project’s, such as crash, or any text')
    .addOption(choice('--role <role>', 'the role of the node that the fault hit', ['leader', 'follower']))
    .option(
      '--inject-at <time>',
      'when the fault came: seconds after the start of the load, a time of day such as 14:03:10Z, an ISO time, or Unix time in seconds',
    )
    .option('--lift-at <time>', 'when the fault went; default: never')
    .option(
      '--duration <time>',
      'the planned duration of the load, such as 60s; default: until its last request',
      seconds,
    )
    .option('--workers <n>', 'the number of clients; default: as many as the log names', positiveInteger)
    .option('--partial', 'include incomplete runs, marked as partial')
    .option('--title <title>', 'title of the dataset')
    .option('--by <people...>', 'authors, each as "Name" or "Name <ORCID iD>"')
    .addHelpText(
      'after',
      '\nExamples:\n  npm run ingest -- data/mine/captures --out data/my-dataset\n  npm run ingest -- requests.csv --fault crash --inject-at 20 --lift-at 40 --out data/my-test\n',
    )
    .action(async (paths: string[], options: Omit<IngestOptions, 'paths'> & { by?: string[] }) => {
      const { ingest } = await import('../../ingest/ingest.js');
      const { describeIngest } = await import('../../ingest/report.js');
      const { interruptible } = await import('../../common/interrupt.js');
      const { by: contributors, ...rest } = options;
      const report = await interruptible((signal) => ingest({ paths, contributors, signal, ...rest }));
      process.stdout.write(describeIngest(report, options.out));
    });
};
