import { existsSync, type FSWatcher, readdirSync, watch } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { execa } from 'execa';
import { isCheckout, packagePath } from '../../common/paths.js';
import { print } from '../terminal.js';

/** How long to wait for further changes, so that saving several files causes only one redraw. */
const DEBOUNCE_MS = 60;

/** @param inputsOf returns the files and folders to watch, which may be others after each change */
export async function watchFigures(
  inputsOf: () => Promise<string[]>,
  files: readonly string[],
): Promise<never> {
  const program = packagePath(isCheckout ? 'src/bootstrap.mjs' : 'dist/src/cli/main.js');
  const args = process.argv.slice(2).filter((arg) => arg !== '--watch');
  let [isDrawing, hasChanged] = [false, true];
  let watchers: FSWatcher[] = [];
  const draw = async (): Promise<void> => {
    if (isDrawing) return;
    isDrawing = true;
    while (hasChanged) {
      hasChanged = false;
      const earlier = watchers;
      watchers = (await inputsOf()).flatMap((path) => watchInput(resolve(path), drawSoon));
      for (const watcher of earlier) watcher.close();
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
  await draw();
  return new Promise(() => {});
}

/** `ingest` replaces a folder, and an editor a file, but a watch stays with the old one. The watch on the parent notices the new one. */
function watchInput(path: string, onChange: () => void): FSWatcher[] {
  const ofParent = watch(dirname(path), (_, name) => name === basename(path) && onChange());
  return existsSync(path) ? [ofParent, watch(path, onChange)] : [ofParent];
}

/** Watches each folder instead of each file: editors, `sed -i` and `git checkout` replace a file, which ends a watch on that file. */
export function watchSources(root: string, onChange: () => void): FSWatcher[] {
  const folders = readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((one) => one.isDirectory())
    .map((one) => join(one.parentPath, one.name));
  return [root, ...folders].map((folder) => watch(folder, (_, name) => name?.endsWith('.ts') && onChange()));
}
