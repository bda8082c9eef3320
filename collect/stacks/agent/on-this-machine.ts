// The program of the two processes that run the file of a cluster that its owner runs. Each has a socket to the collector, which also
// closes if the collector is killed.
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { environmentRedactor } from '../parts/secrets.js';
import { runLoad } from './load.js';
import { ownFaults } from './own-faults.js';
import { withKeyPrefix } from './prefix.js';
import { agentFile, exitAfter, filterOutput, loadStack, logUncaughtErrors, readTask } from './program.js';
import { COLLECTOR_FD, exchange, type LoadNews, type LocalTask } from './protocol.js';
import { errorText } from './values.js';
import { watch } from './watch.js';

const task = readTask<LocalTask>();
const collector = new Socket({ fd: COLLECTOR_FD });
let redactNow = environmentRedactor(task.publicNames);
const redact = (text: string) => redactNow(text);

async function load() {
  // the file may add variables, as from .env
  const stack = await loadStack().finally(() => {
    redactNow = environmentRedactor(task.publicNames);
  });
  return task.role === 'clean-up' ? stack : withKeyPrefix(stack, task.keyPrefix);
}

filterOutput(redact);
logUncaughtErrors();

if (task.role === 'load') {
  const stop = new AbortController();
  process.on('SIGTERM', () => stop.abort()).on('SIGUSR1', () => {});
  const tell = exchange<never, LoadNews>(
    collector.on('close', () => process.exit(1)),
    () => {},
  );
  const surroundings = {
    folder: agentFile('results'),
    stop: stop.signal,
    settled: once(process, 'SIGUSR1'),
    announce: (event: object) => tell({ event }),
    onServed: (servedMs: number) => tell({ servedMs }),
    redact,
  };
  await exitAfter(
    load().then((stack) => runLoad(stack, task.config, surroundings)),
    redact,
  );
} else {
  const faults = ownFaults(task, redact);
  const loaded = load().then(faults.open);
  const end = async () => {
    await faults.close().catch((error) => console.error(`error: ${errorText(error)}`));
    // after a kill, nobody else would remove the folder
    if (process.ppid !== task.collector) rmSync(task.folder, { recursive: true, force: true });
    process.exit(0);
  };
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP']) process.on(signal, end);
  if (task.role === 'clean-up') await loaded.catch(() => {}).then(end);
  else await watch(() => loaded, task.addresses, collector.on('close', end), redact, faults.calls);
}
