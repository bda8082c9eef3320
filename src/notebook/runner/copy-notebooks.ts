import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { packagePath, packageRoot } from '../../common/paths.js';

const LINK_NAME = 'toolkit';

/** Copies the example notebooks to a new folder, and points their links to the package's manual. */
export function copyNotebooks(folder: string): void {
  mkdirSync(folder, { recursive: true });
  const packageUrl = exposePackage(folder);
  // a plain copy would keep the modes of a read-only installation
  for (const name of readdirSync(packagePath('notebooks')).filter((file) => file.endsWith('.ipynb'))) {
    const text = readFileSync(packagePath('notebooks', name), 'utf8');
    writeFileSync(join(folder, name), text.replaceAll('](../', `](${packageUrl}/`));
  }
}

/** Returns the package's URL relative to the notebooks. Jupyter serves only what is below their parent folder and not hidden. */
function exposePackage(folder: string): string {
  const fromRoot = relative(dirname(folder), packageRoot);
  const steps = fromRoot.split(sep);
  const isServed = !isAbsolute(fromRoot) && !steps.some((step) => step.startsWith('.'));
  if (isServed) return ['..', ...steps].map(encodeURIComponent).join('/');
  try {
    symlinkSync(packageRoot, join(folder, LINK_NAME), 'junction');
  } catch {
    console.warn(
      `warning: cannot create a link in ${folder}, so the notebooks' links will not open. The manual is in ${packagePath('docs')}`,
    );
  }
  return LINK_NAME;
}
