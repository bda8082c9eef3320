import { processIdentity } from '../../../src/common/lock.js';
import type { AnyStack } from '../../model/stack.js';
import { type Journal, readJournal, writeJournal } from '../parts/journal.js';
import type { LocalTask } from './protocol.js';
import { LATE, sleep, within } from './time.js';
import { show } from './values.js';
import type { Calls } from './watch.js';

/** How long each step of the clean-up may take: the rest of `inject`, `lift`, and `removeKeys`. */
export const MAX_STEP_MS = 30_000;
/** The load ends at the same time as the watcher, and its last writes must come before `removeKeys`. */
const LAST_WRITES_MS = 200;

/** Calls the functions that change a cluster. From before `inject` until `lift` has succeeded, its journal says which fault is open. */
export function ownFaults(task: Exclude<LocalTask, { role: 'load' }>, redact: (text: string) => string) {
  let stack: AnyStack | undefined;
  let journal: Journal;
  const note = (changes: Partial<Journal>) => {
    journal = { ...journal, ...changes };
    writeJournal(task.journal, journal);
  };
  let injection: Promise<unknown> = Promise.resolve();
  let lifting: Promise<void> | undefined;
  let closing: Promise<void> | undefined;
  /** A name that has a value of the environment must not get into a dataset. Its number is its position here. */
  const hiddenNames: string[] = [];
  const nodeOf = (name: string) => hiddenNames[Number(/^hidden-(\d+)$/.exec(name)?.[1]) - 1] ?? name;
  const functions = () => stack!.faults![task.fault!]!;

  const inTime = async (name: string, work: Promise<unknown>, ms = MAX_STEP_MS) => {
    if ((await within(ms, work)) === LATE) throw new Error(`${name} did not return within ${ms / 1000} s`);
  };
  const liftOpenFault = async () => {
    if (!journal.fault) return;
    const { label, node } = journal.fault;
    const fault = stack!.faults![label];
    if (!fault?.lift) throw new Error(`the file no longer has a lift for “${label}”`);
    const isInjecting = (await within(MAX_STEP_MS, injection).catch(() => {})) === LATE;
    await fault.lift(node);
    // it may still take effect, so it stays open
    if (isInjecting) throw new Error('inject() has not returned');
    note({ fault: undefined });
  };
  const lift = () => {
    lifting ??= liftOpenFault().finally(() => {
      lifting = undefined;
    });
    return lifting;
  };
  const cleanUp = async () => {
    if (!stack) return;
    await inTime('lift()', lift(), 2 * MAX_STEP_MS);
    await sleep(LAST_WRITES_MS);
    for (const prefix of journal.prefixes) {
      await inTime('removeKeys()', Promise.resolve(stack.removeKeys?.(prefix)));
      note({ prefixes: journal.prefixes.filter((one) => one !== prefix) });
    }
  };

  const calls: Calls = {
    async inject(name) {
      if (closing) throw new Error('the run is over');
      const node = nodeOf(name);
      if (functions().lift) note({ fault: { label: task.fault!, node, at: new Date().toISOString() } });
      injection = Promise.resolve().then(() => functions().inject(node));
      await injection;
    },
    lift,
    async confirm(name) {
      const answer = await functions().confirm!(nodeOf(name));
      return answer === true ? undefined : redact(show(answer, 0)).slice(0, 100);
    },
    async primary() {
      const name = (await stack!.primary!())?.trim();
      if (!name || redact(name) === name) return name || undefined;
      if (!hiddenNames.includes(name)) hiddenNames.push(name);
      return `hidden-${hiddenNames.indexOf(name) + 1}`;
    },
  };
  return {
    calls,
    /** Takes over the journal, before the first write. */
    open(loaded: AnyStack): AnyStack {
      const left = readJournal(task.journal);
      const own = task.role === 'watcher' && loaded.removeKeys ? [task.keyPrefix] : [];
      note({
        ...left,
        file: task.file,
        process: processIdentity(process.pid),
        prefixes: [...(left?.prefixes ?? []), ...own],
      });
      stack = loaded;
      return loaded;
    },
    /** Lifts an open fault, and removes the keys. What fails stays in the journal, for the next command. */
    close(): Promise<void> {
      closing ??= cleanUp();
      return closing;
    },
  };
}
