import type { StatedRun } from '../stated-run.js';
import type { OtherColumn } from './layout.js';
import type { LogFile } from './recognise.js';

/** The files with the requests of a run. */
export interface Log {
  files: LogFile[];
  /** The run's value in the column `run_id`, if its file has one. */
  runName?: string;
  /** Its values in the columns that separate the runs of its file, such as `trial`. */
  labels?: readonly RunLabel[];
  /** What the other columns of a query say about it. */
  settings?: StatedRun;
  /** Whether the user or a column says that this is one run, whatever pauses it has. */
  isOneRun?: boolean;
  /** When the load began, in ns of Unix time, if a capture tells. */
  startNs?: bigint;
}

export interface RunLabel extends Pick<OtherColumn, 'role'> {
  heading: string;
  value: string;
}

/** Such as `etcd`, or `trial-2`. */
export function namePart({ heading, value }: RunLabel): string {
  return /\p{L}/u.test(value) ? value : `${heading}-${value || 'empty'}`;
}
