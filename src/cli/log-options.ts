import { Command, type Option } from 'commander';
import { GIVEN_AGAIN } from '../ingest/stated-time.js';
import { FINAL_ZEROS } from '../vocabulary/recovery.js';
import { choice, positiveInteger, seconds } from './options.js';

/** An option that is given again states a further fault. */
const addTime = (time: string, earlier?: string): string =>
  earlier ? `${earlier}${GIVEN_AGAIN}${time}` : time;

/** Returns the options that describe a log of requests and its fault. */
export function logOptions(): readonly Option[] {
  return new Command()
    .option(
      '--query <sql>',
      'read files with one SQL select, or a .sql file with one, whose columns have the standard names of docs/measurements.md. It may call the given file “data”',
    )
    .option(
      '--mapping <file>',
      'a CSV file that describes runs without a capture, with a row for each folder or file. Columns: folder, scenario, and optionally database, fault, target_role, inject_at_s, lift_at_s, severity, severity_unit, workers, duration_s, workload',
    )
    .option(
      '--columns <role=name,...>',
      'which column of a log holds what, such as start=ts:ms,latency=dur:us. Roles: due, start, end, latency, outcome, error, kind, client, run. For a table with a row for each run: throughput, mean, p50, p90, p95, p99, p999, workers, fault, role, severity, database, and parameters=A+B or ignore=A+B for extra columns. For a time series: time, and throughput, count or cumulative (A+B for several series). Units: s, ms, us, ns. Without a header, columns are 1, 2, …. The name none leaves a role without a column',
    )
    .option(
      '--values <meaning=value,...>',
      'what the values of a log mean, such as ok=done+cached,read=lookup. Meanings: ok, fail (it had no effect), read, write. For a table of runs: baseline',
    )
    .option(
      '--one-run',
      'a log is one run despite its pauses, and the logs in a folder are one together, such as those of a tool that was started again',
    )
    .option(
      '--split [pause]',
      'a log has several runs: split it where its header repeats, where its clock restarts, and where no request is under way for this time; default: 60s',
      seconds,
    )
    .option('--keep-copies', 'read all files, even if some have the same content')
    .option('--time-zone <name>', 'the zone of times that have none, such as Europe/Berlin')
    .option('--database <name>', 'the system under the load of a log')
    .option('--scenario <name>', 'a name for what was tried; several logs are then its trials')
    .option('--fault <name>', 'the fault during a log: one of this project’s, such as crash, or any text')
    .addOption(choice('--role <role>', 'the role of the node that the fault hit', ['leader', 'follower']))
    .option(
      '--inject-at <time>',
      'when the fault came: seconds after the start of the load, a time of day such as 14:03:10Z, an ISO time, or Unix time in seconds. For several faults, a list such as 10,40',
      addTime,
    )
    .option('--lift-at <time>', 'when the fault went, or each of them; default: never', addTime)
    .option(
      '--duration <time>',
      'the planned duration of the load, such as 60s; default: until its last request',
      seconds,
    )
    .addOption(
      choice(
        '--final-zeros <meaning>',
        'why a time series ends with zeros: its load had ended, or its system did not respond',
        FINAL_ZEROS,
      ),
    )
    .option('--workers <n>', 'the number of clients; default: as many as the log names', positiveInteger)
    .options;
}

/**
 * Adds the options for logs, except those that the command already has.
 * @param heading under which the help only names them. Default: it explains them among the others
 */
export function addLogOptions(command: Command, heading?: string): Command {
  for (const option of logOptions()) {
    if (heading) option.helpGroup(heading).description = '';
    if (!command.options.some(({ long }) => long === option.long)) command.addOption(option);
  }
  return command;
}
