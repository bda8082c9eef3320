import assert from 'node:assert/strict';
import type { Command } from 'commander';
import { test } from 'vitest';
import { runCli } from '../../test/helpers/run-cli.js';
import { fitHelp } from './help-width.js';
import { newProgram } from './program.js';

function commandLines(command: Command, words: string[] = []): string[][] {
  const below = command.commands.flatMap((child) => commandLines(child, [...words, child.name()]));
  return [[...words, '--help'], ...below];
}

for (const args of commandLines(newProgram({})))
  test(`${args.join(' ')} fits 100 columns`, async () => {
    const { stdout } = await runCli(args);
    assert.match(stdout, /^Usage: /);
    assert.doesNotMatch(stdout, /^.{101}/m);
  });

test('a long example continues before an option, and keeps a quoted value whole', () => {
  const start = '  npx --no-install dqlite-reliability dataset describe data/my-dataset';
  const option = '--title "A paused leader on five nodes"';
  assert.equal(fitHelp(`${start} ${option}`), `${start} \\\n      ${option}`);
});

test('a long explanation continues below itself', () => {
  const words = 'word '.repeat(18).trim();
  assert.equal(fitHelp(`  valid  ${words} more`), `  valid  ${words}\n         more`);
});
