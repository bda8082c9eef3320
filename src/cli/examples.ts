import { Help, type HelpConfiguration } from 'commander';

/** For `configureHelp`: shows command lines between a command's description and its options. */
export function examples(...lines: string[]): HelpConfiguration {
  const section = `Examples:\n${lines.map((line) => `  ${line}\n`).join('')}\n`;
  return {
    formatHelp: (command, helper) =>
      Help.prototype.formatHelp
        .call(helper, command, helper)
        .replace(/^(?=Arguments:|Options:)/m, () => section),
  };
}
