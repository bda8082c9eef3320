// The program of the two containers that run a user's file, on Debian's Node. Both have the user's node_modules, read-only, and each file
// that the code or a variable names by a relative path.
import { once } from 'node:events';
import { createConnection } from 'node:net';
import { redactor } from '../parts/redact.js';
import { runLoad } from './load.js';
import {
  agentFile,
  exitAfter,
  filterOutput,
  loadStack,
  logUncaughtErrors,
  print,
  readTask,
} from './program.js';
import { AGENT_FILES, RESULTS_FOLDER, type Task } from './protocol.js';
import { watch } from './watch.js';

const task = readTask<Task>();
const redact = redactor([...task.secrets]);
const load = () =>
  loadStack((error) =>
    error?.code === 'ENOENT'
      ? '. The container only has the files that the code names by a relative path, such as certs/ca.pem'
      : `. It runs on Debian's Node ${process.version}`,
  );

filterOutput(redact);
logUncaughtErrors();
Object.assign(process.env, task.variables);

if (task.role === 'watcher') {
  // the socket also closes if the collector is killed
  const collector = createConnection(agentFile(AGENT_FILES.socket)).on('close', () => process.exit(0));
  await watch(load, task.addresses, collector, redact);
} else {
  const stop = new AbortController();
  process.on('SIGTERM', () => stop.abort()).on('SIGINT', () => stop.abort());
  // without a listener, SIGUSR1 would start Node's inspector
  process.on('SIGUSR1', () => {});
  const surroundings = {
    folder: RESULTS_FOLDER,
    stop: stop.signal,
    // a load that is stopped makes its final reads at once
    settled: Promise.race([once(process, 'SIGUSR1'), once(stop.signal, 'abort')]),
    announce: (event: object) => print(JSON.stringify(event)),
    redact,
  };
  await exitAfter(
    load().then((stack) => runLoad(stack, task.config, surroundings)),
    redact,
  );
}
