import type { DefineCommand } from '../options.js';
import { check } from './check.js';
import { collect } from './collect.js';
import { compare } from './compare.js';
import { dataset } from './dataset.js';
import { explore } from './explore.js';
import { failover } from './failover.js';
import { figures } from './figures.js';
import { hosts } from './hosts.js';
import { ingest } from './ingest.js';
import { jupyter } from './jupyter.js';
import { kernel } from './kernel.js';
import { known } from './known.js';
import { notebooks } from './notebooks.js';
import { report } from './report.js';
import { reproduce } from './reproduce.js';
import { setup } from './setup.js';
import { summary } from './summary.js';

/** Every subcommand, by its name; each imports what it needs only when it is called. */
export const COMMANDS: Readonly<Record<string, DefineCommand>> = {
  check,
  collect,
  compare,
  dataset,
  explore,
  failover,
  figures,
  hosts,
  ingest,
  jupyter,
  kernel,
  known,
  notebooks,
  report,
  reproduce,
  setup,
  summary,
};
