import { join } from 'node:path';
import { writeFileWhole } from '../../common/files.js';
import { openDuck } from '../../dataset/duck.js';
import { historyOf } from '../attempts.js';
import { isRegisterOperation } from '../history.js';
import { readRunAttempts, runsWithAttempts } from '../read-attempts.js';
import { ednHistory, jsonHistory } from './elle.js';
import { listEvents, registerEvents } from './events.js';
import { porcupineHistory } from './porcupine.js';

/** Exports the history of each run, or only of `run`, into `outFolder`. Returns the paths of the files, which docs/reference/consistency.md explains. */
export async function writeHistories(
  tool: 'elle' | 'porcupine',
  folder: string,
  outFolder: string,
  run?: string,
): Promise<string[]> {
  using duck = await openDuck();
  const paths: string[] = [];
  const write = async (name: string, text: string) => {
    await writeFileWhole(join(outFolder, name), text);
    paths.push(join(outFolder, name));
  };
  for (const selectedRun of await runsWithAttempts(duck, folder, run)) {
    const id = selectedRun.run_id;
    const attempts = await readRunAttempts(duck, selectedRun);
    const history = historyOf(attempts, 'attempts');
    if (tool === 'porcupine') {
      const onRegisters = history.filter(isRegisterOperation);
      if (onRegisters.length > 0) await write(`${id}.json`, porcupineHistory(onRegisters));
      continue;
    }
    // all attempts of a request are one operation here, because Elle refuses a history in which an element is appended twice
    const lists = listEvents(historyOf(attempts, 'operations'));
    if (lists.length > 0) {
      await write(`${id}.lists.edn`, ednHistory(lists));
      await write(`${id}.lists.json`, jsonHistory(lists));
    }
    for (const [key, events] of registerEvents(history))
      await write(`${id}.register-${key}.edn`, ednHistory(events));
  }
  return paths;
}
