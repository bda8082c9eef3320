import { examples } from '../../cli/examples.js';
import type { DefineCommand } from '../../cli/options.js';

export const readme: DefineCommand = (program) => {
  program
    .command('readme')
    .description('update the generated tables and pictures in the project’s Markdown pages')
    .configureHelp(examples('npm run readme'))
    .action(async () => {
      const { pagesFromData } = await import('../pages/readme.js');
      const { writePage } = await import('../../pages/readme/dataset-page.js');
      for (const page of await pagesFromData()) await writePage(page);
    });
};
