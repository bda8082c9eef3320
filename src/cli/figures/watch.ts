import { existsSync, type FSWatcher, readdirSync, watch } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { execa } from 'execa';
import { isCheckout, packagePath } from '../../common/paths.js';
import { print } from '../terminal.js';

/** How long to wait for further changes, so that saving several files causes only one redraw. */
const DEBOUNCE_MS = 60;

export async function watchFigures(dataset: string, files: readonly string[]): Promise<never> {
  const program = packagePath(isCheckout ? 'src/bootstrap.mjs' : 'dist/src/cli/main.js');
  const args = process.argv.slice(2).filter((arg) => arg !== '--watch');
  let [isDrawing, hasChanged] = [false, true];
  const draw = async (): Promise<void> => {
    if (isDrawing) return;
    isDrawing = true;
    while (hasChanged) {
      hasChanged = false;
      await execa(process.execPath, [program, ...args], { stdio: 'inherit', reject: false });
      print('watching for changes; press Ctrl-C to end\n');
    }
    isDrawing = false;
  };
  let timer: NodeJS.Timeout | undefined;
  const drawSoon = (): void => {
    hasChanged = true;
    clearTimeout(timer);
    timer = setTimeout(draw, DEBOUNCE_MS);
  };
  if (isCheckout) watchSources(packagePath('src'), drawSoon);
  for (const folder of new Set(files.map((file) => dirname(file))))
    watch(folder, (_, name) => /\.[cm]?[jt]s$/.test(name ?? '') && drawSoon());
  const data = resolve(dataset);
  let dataWatcher = watch(data, drawSoon);
  // `ingest` replaces the dataset's folder, but a watch stays with the old folder. The watch on the parent notices the new folder.
  watch(dirname(data), (_, name) => {
    if (name !== basename(data)) return;
    dataWatcher.close();
    if (existsSync(data)) dataWatcher = watch(data, drawSoon);
    drawSoon();
  });
  await draw();
  return new Promise(() => {});
}

/** Watches each folder instead of each file: editors, `sed -i` and `git checkout` replace a file, which ends a watch on that file. */
export function watchSources(root: string, onChange: () => void): FSWatcher[] {
  const folders = readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((one) => one.isDirectory())
    .map((one) => join(one.parentPath, one.name));
  return [root, ...folders].map((folder) => watch(folder, (_, name) => name?.endsWith('.ts') && onChange()));
}
