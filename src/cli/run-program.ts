import { closeSync, fstatSync, writeFileSync } from 'node:fs';
import type { Command } from 'commander';
import { UserError } from '../common/errors.js';
import { fileErrorMessage } from '../common/file-errors.js';
import { expandCampaignFile } from './campaign-file.js';

/** Runs the command that the user typed. An error becomes a message and an exit code. */
export async function runProgram(program: Command): Promise<void> {
  failOnIncompleteOutput();

  try {
    const [command, ...commandArgs] = process.argv.slice(2);
    const args =
      command === 'collect' ? [command, ...expandCampaignFile(commandArgs)] : process.argv.slice(2);
    await program.parseAsync(args, { from: 'user' });
  } catch (error) {
    const systemMessage = fileErrorMessage(error);
    const isExpected = error instanceof UserError || systemMessage !== undefined;
    process.stderr.write(`error: ${systemMessage ?? (error instanceof Error ? error.message : error)}\n`);
    if (process.argv.includes('--debug')) console.error(error);
    else if (!isExpected)
      process.stderr.write('This is a bug in dqlite-reliability; --debug shows where it happened.\n');
    process.exitCode ||= 1;
  }
}

/**
 * Makes a command fail if its output is incomplete, for example on a full disk. A closed pipe, as in `… | head`, is not an error: the
 * command still finishes its work.
 */
function failOnIncompleteOutput(): void {
  const { stdout, stderr } = process;
  // Node's own `_write` ignores a partial write to a file, so use `writeFileSync`, which writes the rest or throws
  if (fstatSync(stdout.fd).isFile()) {
    stdout._write = (chunk: Buffer, _, done) => {
      try {
        writeFileSync(stdout.fd, chunk);
        done();
      } catch (error) {
        done(error as Error);
      }
    };
  }
  let isTerminalGone = false;
  for (const stream of [stdout, stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EIO' && stream.isTTY) isTerminalGone = true;
      else if (error.code !== 'EPIPE' && stream === stdout) {
        process.stderr.write(
          `error: the output is incomplete: ${fileErrorMessage(error) ?? error.message}\n`,
        );
        process.exitCode ||= 1;
      }
    });
  }
  // at exit, Node resets the terminal of each open standard stream, and crashes if the terminal is gone; so close the streams first
  process.on('exit', () => isTerminalGone && [0, 1, 2].forEach(closeSync));
}
