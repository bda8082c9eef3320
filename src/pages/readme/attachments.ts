import { existsSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ATTACHMENT_NAME } from '../../dataset/files.js';
import { linkedPaths } from './markdown.js';

/** Finds the files of a dataset's folder that its page links to. */
export function linkedFiles(folder: string, page: string): string[] {
  const isInFolder = (name: string) => {
    const path = join(realpathSync(folder), name);
    // a symbolic link could bring any file of the machine into a package
    return (
      ATTACHMENT_NAME.test(name) && existsSync(path) && realpathSync(path) === path && statSync(path).isFile()
    );
  };
  return [...new Set(linkedPaths(page))].filter(isInFolder);
}
