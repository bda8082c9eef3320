import { join } from 'node:path';
import type { Dataset } from '../../dataset/open.js';
import { isQueryFile } from '../../dataset/places.js';
import { TABLES } from '../../dataset/schema.js';
import { contentChecksum } from '../../dataset/source.js';
import { added } from '../../figures/parts/added.js';
import { type ChosenData, chooseData, type DataOptions } from '../data-or-log.js';
import { importPrinter } from '../import-printer.js';
import { cancelRecording, recordInputs } from './repeat.js';

export type DataPool = ReturnType<typeof dataPool>;

/**
 * Ingests, opens and hashes each input of `figures` once, when it is first needed.
 * @param hasFigureFiles a user's figure may not round its sums, whose last digits differ from run to run with several threads
 */
export function dataPool(hasFigureFiles: boolean, showsPreview = true) {
  const printImport = importPrinter(showsPreview);
  const sources = new Map<string, Promise<ChosenData>>();
  const datasets = new Map<string, Promise<Dataset>>();
  const checksums = new Map<string, Promise<string>>();
  return {
    choose(options: DataOptions) {
      recordInputs(options.data);
      // these may name files anywhere
      if ('mapping' in options || options.query || isQueryFile(options.data ?? '')) cancelRecording();
      return once(sources, JSON.stringify(options), () => chooseData(options, printImport));
    },
    checksum(folder: string) {
      recordInputs(folder);
      return once(checksums, folder, () => contentChecksum(folder));
    },
    open: (folder: string, database?: string) =>
      once(datasets, `${folder}\n${database}`, async () => {
        const { openDataset } = await import('../../open/dataset.js');
        const { SAME_BYTES, settingsFor } = await import('../../dataset/duck.js');
        // one thread is enough for short queries, and leaves the other cores for drawing
        const files = [TABLES.attempts, TABLES.operations, TABLES.series].map(({ file }) =>
          join(folder, file),
        );
        return openDataset(
          folder,
          hasFigureFiles || added.length > 0 ? SAME_BYTES : settingsFor(files),
          database,
        );
      }),
    /** For a user's SQL, which can then read no other file. */
    openConfined: (folder: string) =>
      once(datasets, folder, async () => {
        const { openDataset } = await import('../../open/dataset.js');
        const { SAME_BYTES } = await import('../../dataset/duck.js');
        const { confineToFolder } = await import('../../dataset/confined-query.js');
        const dataset = await openDataset(folder, SAME_BYTES);
        await confineToFolder(dataset);
        return dataset;
      }),
    async [Symbol.asyncDispose]() {
      await Promise.allSettled([...datasets.values()].map(async (dataset) => (await dataset).close()));
      await Promise.allSettled([...sources.values()].map(async (source) => (await source)[Symbol.dispose]()));
    },
  };
}

function once<T>(known: Map<string, T>, key: string, make: () => T): T {
  const value = known.get(key) ?? make();
  known.set(key, value);
  return value;
}
