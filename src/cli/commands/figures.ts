import { type Command, InvalidArgumentError, Option } from 'commander';
import { REFERENCE } from '../../dataset/places.js';
import { CHOICE_NAMES, CHOICE_VALUES } from '../../figures/parts/choices.js';
import { parseFontSize, parseWidth } from '../../figures/render/width.js';
import { CAMPAIGN_2022, STUDY } from '../../vocabulary/shipped-data.js';
import { addDataOptions } from '../data-or-log.js';
import type { FiguresOptions } from '../figures.js';
import { choice, commaList, type DefineCommand, parser, positiveInteger } from '../options.js';

export const figures: DefineCommand = (program) => {
  const command = program
    .command('figures')
    .description('draw figures for a paper, or plot your own results, as PDF, SVG and PNG')
    .argument('[files...]', 'files that define your own figures, to draw instead of the built-in ones');
  addDataOptions(
    command,
    `default: ${STUDY} for the five plots, overview, the levels and load-curve; ${CAMPAIGN_2022} for published and leader-or-follower; for the others ${REFERENCE} if it exists, else a small example`,
  )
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
    .addOption(
      choice(
        '--theme <theme>',
        'colours for paper, a dark screen, or print without colour',
        ['light', 'dark', 'grey'],
        'light',
      ),
    )
    .option('--dpi <n>', 'dots per inch of the PNG files; default: 300', positiveInteger)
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
    .addOption(
      new Option(
        '--spec <file>',
        'draw a Vega-Lite file (.vl.json) that you edited, instead of a dataset. The pictures are written next to the file, or to --out',
      ).conflicts([...CHOICE_NAMES]),
    )
    .option('--check', 'draw nothing, but fail if a .vl.json file in --out does not match the dataset')
    .option('--watch', 'redraw whenever the dataset or the code of a figure changes')
    .option('--list', 'list the figures and the question that each answers')
    .addHelpText(
      'after',
      '\nExamples:\n  npm run figures -- --only baseline,leader-latency --width full\n  npm run figures -- --only leader-latency --statistic p99 --labels "No fault=Healthy"\n  npm run figures -- --paper paper.yml\n  npm run figures -- --data results.csv --fault crash --inject-at 20 --lift-at 40\n  npm run figures -- ./my-figure.ts --watch',
    )
    .action(async (files: string[], options: FiguresOptions) => {
      const { runFigures } = await import('../figures.js');
      await runFigures(files, options);
    });
  addChoices(command);
  const inFile = command.options
    .map((one) => one.attributeName())
    .filter((name) => name !== 'out' && name !== 'check');
  command.addOption(
    new Option(
      '--paper <file>',
      'draw the figures that a YAML file lists, each with its name, data and options',
    ).conflicts(inFile),
  );
};

function addChoices(command: Command): void {
  const options = [
    choice('--statistic <name>', 'the statistic of latency', CHOICE_VALUES.statistic),
    choice('--kind <kind>', 'draw only this kind of request', CHOICE_VALUES.kind),
    new Option('--shares', 'draw bars as percentages of “No fault”'),
    choice('--scale <scale>', 'the axis of the bars, and of latency in baseline', CHOICE_VALUES.scale),
    new Option(
      '--faults <names>',
      'the faults to draw, in this order, such as memory-limit,cpu-contention:2',
    ).argParser(addFaults),
    new Option(
      '--labels <old=new>',
      'rename a fault, system, heading or axis, such as "No fault=Healthy"; repeat it for more',
    ).argParser(addLabels),
    new Option('--without-title', 'move the heading into the caption'),
    new Option('--without-notes', 'move the notes into the caption'),
  ];
  for (const option of options)
    command.addOption(option.helpGroup('For the five plots, overview and the levels:'));
}

/** A comma before a space or inside a number is part of a label, as in `Network delay, 1,000 ms`. */
function addFaults(text: string, earlier: string[] = []): string[] {
  const names = text.split(/,(?! |(?<=\d,)\d{3})/);
  if (names.includes(''))
    throw new InvalidArgumentError('expected names with commas, but no spaces, between them.');
  return [...earlier, ...names];
}

function addLabels(text: string, earlier: Record<string, string> = {}): Record<string, string> {
  const pairs = text.split(/(?<==.*),(?=[^ =][^=]*=)/).map((pair) => {
    const [, old, label = ''] = /^([^=]+)=(.*)$/.exec(pair) ?? [];
    if (!old) throw new InvalidArgumentError('expected OLD=NEW, such as "No fault=Healthy".');
    return [old.trim(), label.trim()];
  });
  return { ...earlier, ...Object.fromEntries(pairs) };
}
