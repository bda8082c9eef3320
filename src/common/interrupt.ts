import { constants } from 'node:os';
import { UserError } from './errors.js';

export class Interrupted extends UserError {
  override name = 'Interrupted';
}

/** Runs `work` with a signal that Ctrl-C, SIGTERM or SIGHUP aborts. After an abort, throws `Interrupted`, however `work` ends. */
export async function interruptible<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const stop = (name: NodeJS.Signals) => {
    process.exitCode = 128 + constants.signals[name];
    const hint =
      name === 'SIGHUP'
        ? ', which comes when a terminal closes. Node.js receives this signal even under nohup\nStart long commands in tmux, or with setsid'
        : '';
    controller.abort(new Interrupted(`stopped by ${name}${hint}`));
  };
  const names = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const name of names) process.on(name, stop);
  try {
    return await work(controller.signal);
  } finally {
    for (const name of names) process.off(name, stop);
    controller.signal.throwIfAborted();
  }
}
