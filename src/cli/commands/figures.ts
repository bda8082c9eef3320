import { parseFontSize, parseWidth } from '../../figures/render/width.js';
import { addDataOptions } from '../data-or-log.js';
import type { FiguresOptions } from '../figures.js';
import { choice, commaList, type DefineCommand, parser } from '../options.js';

export const figures: DefineCommand = (program) => {
  const command = program
    .command('figures')
    .description('draw the figures of a dataset, or of a file of requests, as SVG, PDF and PNG')
    .argument('[files...]', 'files that define your own figures, to draw instead of the built-in ones');
  addDataOptions(command)
    .option(
      '--out <dir>',
      'output folder; default: figures/NAME for a dataset in a folder NAME, or for a file NAME.csv. Without --data, and for data/reference: figures/. With --database, a folder of that name in it',
    )
    .option('--only <names>', 'draw only these figures (comma-separated names from --list)', commaList)
    .option(
      '--run <ids>',
      'draw only the three figures that show individual runs, and use the runs with these ids, separated by commas. The figure “every-request” has a panel for each id. The figures “evidence” and “witness” use the first id',
    )
    .option(
      '--width <width>',
      'width of a figure: column (one column of a paper), full (both columns), slide, or a length such as 84mm or 252pt; default: column, but full for overview, and for a comparison of five or more databases',
      parser(parseWidth, 'column, full, slide, or a length up to 48in, such as 84mm or 240pt'),
    )
    .addOption(choice('--theme <theme>', 'colours for paper or a dark screen', ['light', 'dark'], 'light'))
    .option('--font <files>', 'use your own .ttf or .otf font: my.ttf, or my.ttf,my-semibold.ttf', commaList)
    .option(
      '--font-size <pt>',
      'size of the smallest letters in print, such as 9; the others grow with them. Default: 7.5 in the five plots and overview',
      parser(parseFontSize, 'a size from 4 to 24 pt, such as 9'),
    )
    .option(
      '--palette <file>',
      'use your own colours, from a JSON file such as {"measured": "#7fb3d9"}; the error for an unknown key lists the valid keys',
    )
    .option('--without-2022', 'leave out the values published in 2022')
    .option(
      '--spec <file>',
      'draw a Vega-Lite file (.vl.json) that you edited, instead of a dataset. The pictures are written next to the file, or to --out',
    )
    .option('--check', 'draw nothing, but fail if a .vl.json file in --out does not match the dataset')
    .option('--watch', 'redraw whenever the dataset or the code of a figure changes')
    .option('--list', 'list the figures and the question that each answers')
    .addHelpText(
      'after',
      '\nExamples:\n  npm run figures -- --only baseline,leader-latency --width full\n  npm run figures -- --data results.csv --fault crash --inject-at 20 --lift-at 40\n  npm run figures -- ./my-figure.ts --watch',
    )
    .action(async (files: string[], options: FiguresOptions) => {
      const { runFigures } = await import('../figures.js');
      await runFigures(files, options);
    });
};
