import type { LogFile } from './recognise.js';

/** The files with the requests of a run. */
export interface Log {
  files: LogFile[];
  /** The run's value in the column `run_id`, if its file has one. */
  runName?: string;
  /** Whether the user or a column says that this is one run, whatever pauses it has. */
  isOneRun?: boolean;
  /** When the load began, in ns of Unix time, if a capture tells. */
  startNs?: bigint;
}
