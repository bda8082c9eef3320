// Keeps an output from replacing an input. Readers register their files here, and writers check against them.

import { AsyncLocalStorage } from 'node:async_hooks';
import { realpathSync } from 'node:fs';
import { UserError } from './errors.js';
import { isInside } from './paths.js';
import { readText } from './read-text.js';

/** Real paths, so that neither a symbolic link nor another letter case hides a match. */
interface UsedFiles {
  readonly inputs: Set<string>;
  readonly outputs: Set<string>;
}

const noFiles = (): UsedFiles => ({ inputs: new Set(), outputs: new Set() });
const filesOfCommand = new AsyncLocalStorage<UsedFiles>();
/** For notebooks, and programs that use the library. */
const filesOfProcess = noFiles();
const usedFiles = (): UsedFiles => filesOfCommand.getStore() ?? filesOfProcess;

/** Runs a command that has read nothing yet. */
export function withOwnInputs<T>(command: () => T): T {
  return filesOfCommand.run(noFiles(), command);
}

export function registerInputs(paths: Iterable<string>): void {
  const { inputs, outputs } = usedFiles();
  for (const path of realPaths(paths)) if (!outputs.has(path)) inputs.add(path);
}

/** A notebook may read back a file that it saved, and then save it again. */
export function registerOutput(path: string): void {
  for (const realPath of realPaths([path])) usedFiles().outputs.add(realPath);
}

/** Reads a text file that the user named, and protects it from being overwritten. */
export function readInput(path: string): string {
  registerInputs([path]);
  return readText(path);
}

export function containsInput(folder: string): boolean {
  return inputAt(folder, [...usedFiles().inputs]) !== undefined;
}

/**
 * @param outputs the files or folders that are about to be replaced
 * @param inputs default: the registered ones
 * @throws UserError if an output is an input, or contains one
 */
export function refuseOverwrite(outputs: readonly string[], inputs?: readonly string[]): void {
  const realInputs = inputs ? realPaths(inputs) : [...usedFiles().inputs];
  for (const output of outputs) {
    const input = inputAt(output, realInputs);
    if (input)
      throw new UserError(
        `writing ${output} would destroy the input ${input}\nChoose another name or folder for the output`,
      );
  }
}

function inputAt(path: string, realInputs: readonly string[]): string | undefined {
  const [realPath] = realPaths([path]);
  return realPath && realInputs.find((input) => input === realPath || isInside(realPath, input));
}

/** Leaves out paths that do not exist. Whoever reads or writes such a path reports its errors. */
function realPaths(paths: Iterable<string>): string[] {
  return [...paths].flatMap((path) => {
    try {
      return realpathSync.native(path);
    } catch {
      return [];
    }
  });
}
