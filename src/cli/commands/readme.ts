import type { DefineCommand } from '../options.js';

export const readme: DefineCommand = (program) => {
  program
    .command('readme')
    .description('update the generated tables in the project’s Markdown pages')
    .addHelpText('after', '\nExample:\n  npm run readme')
    .action(async () => {
      const { updatePages } = await import('../../readme/readme.js');
      await updatePages();
    });
};
