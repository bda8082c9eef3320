import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { ATTACHMENT_NAME } from '../../dataset/files.js';
import { linkedPaths } from './markdown.js';

const YAML_NAME = /[\w./-]+\.ya?ml\b/g;

/** Finds the files of a dataset's folder that its page links to, the plans that it names, and the scenarios that these name. */
export function namedFiles(folder: string, page: string): string[] {
  const isInFolder = (name: string) => {
    const path = join(realpathSync(folder), name);
    // a symbolic link could bring any file of the machine into a package
    return (
      ATTACHMENT_NAME.test(name) && existsSync(path) && realpathSync(path) === path && statSync(path).isFile()
    );
  };
  // a command names a plan by its path from the project's folder
  const plans = (page.match(YAML_NAME) ?? []).flatMap((path) => [path, posix.basename(path)]);
  const names = new Set([...linkedPaths(page), ...plans].filter(isInFolder));
  for (const name of names) {
    if (!name.match(YAML_NAME)) continue;
    const named = readFileSync(join(folder, name), 'utf8').match(YAML_NAME) ?? [];
    for (const path of named.map((one) => posix.join(posix.dirname(name), one)))
      if (isInFolder(path)) names.add(path);
  }
  return [...names];
}
