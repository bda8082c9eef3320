// The command `figures`: chooses the data and the figures, and has figures-folder.ts draw them.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../common/errors.js';
import { rowWidth } from '../../common/output.js';
import { candidatePaths, EXAMPLE, figuresFolder, REFERENCE } from '../../dataset/places.js';
import { figures, figuresOf, shippedDataOf } from '../../figures/index.js';
import { drawSpecFile } from '../../figures/output/spec-file.js';
import { added } from '../../figures/parts/added.js';
import { givenChoices } from '../../figures/parts/choices.js';
import type { Figure } from '../../figures/parts/figure.js';
import type { RenderOptions } from '../../figures/render/render.js';
import { loadVega } from '../../figures/render/view.js';
import { wrapColumns } from '../../format/tables/formats.js';
import { readStyle } from '../../notebook/display/style.js';
import { CAMPAIGN_2022, STUDY } from '../../vocabulary/shipped-data.js';
import { type ChosenData, isLog } from '../data-or-log.js';
import { print, printAside } from '../terminal.js';
import { type DataPool, dataPool } from './data.js';
import { exampleNote, isPackageDefault, silentDefaultData, studyBeside } from './default-data.js';
import { drawFolder } from './folder.js';
import type { FolderPlan } from './job.js';
import type { FiguresOptions } from './options.js';
import { NAME_WIDTH } from './outcomes.js';
import { cancelRecording, recordInputs, recordOutputFolder } from './repeat.js';
import { selectFigures } from './select.js';

/** Draws the built-in figures, or those that `files` define. `options.only` can name figures of both. */
export async function runFigures(files: readonly string[], options: FiguresOptions): Promise<void> {
  if (options.list) return listFigures();
  if (added.length > 0) cancelRecording();
  if (!options.data) recordInputs(...[REFERENCE, STUDY, CAMPAIGN_2022].flatMap(candidatePaths));
  if (options.paper) return drawFromPaperFile(options.paper, files, options);
  const style = await readStyle(options);
  // Vega loads while the queries run. The first figure reports an error
  loadVega().catch(() => {});
  recordInputs(style.fonts?.regular, style.fonts?.semibold);
  if (typeof options.palette === 'string') recordInputs(options.palette);
  if (options.spec) return drawFromSpecFile(options.spec, options.out, style);
  if (options.watch) return drawOnEveryChange(files, options);
  return drawFromData(files, options, style);
}

async function drawFromData(
  files: readonly string[],
  options: FiguresOptions,
  style: RenderOptions,
): Promise<void> {
  await using datasets = dataPool(files.length > 0);
  const { data, database, resultsText } = await chooseDataOrDefault(datasets, files, options);
  // the figures of a results file are named after that file alone
  const namedDatabase = resultsText === undefined ? database : undefined;
  const out = options.out ?? join(figuresFolder(data), namedDatabase ?? '');
  const usesDefaults = options.data === undefined && files.length === 0;
  const study = usesDefaults ? studyBeside(data) : undefined;

  const findInDataset = async () => figuresOf(await datasets.open(study ?? data, database));
  const selection = await selectFigures(files, options, findInDataset);

  const plan: FolderPlan = {
    out,
    datasets,
    data,
    database,
    study,
    resultsText,
    files,
    ...selection,
    style,
  };
  if (isPackageDefault(files, options)) {
    await drawPackageDefault(plan, options);
  } else {
    if (study && data === EXAMPLE) printAside(exampleNote(plan.chosen, options.run));
    await drawFolder(plan, options);
  }
}

function chooseDataOrDefault(
  datasets: DataPool,
  files: readonly string[],
  options: FiguresOptions,
): Promise<ChosenData> {
  const data = options.data ?? silentDefaultData(files, options);
  return datasets.choose({ ...options, data });
}

/**
 * Draws the study into the same folder as in a clone. Then draws the example into its own folder, from which
 * papers may include its figures.
 */
async function drawPackageDefault(example: FolderPlan, options: FiguresOptions): Promise<void> {
  const { study, database = '' } = example;
  const out = join(figuresFolder(REFERENCE), database);
  // Options such as --faults and --labels refer to one dataset, so no figure is drawn from both.
  if (givenChoices(options).length > 0) return drawFolder({ ...example, out }, options);

  const studyFigures = example.chosen.filter(({ name }) => shippedDataOf(name));
  const wasDrawn = ({ name }: Figure) => existsSync(join(out, `${name}.vl.json`));
  // A project that keeps only the example's figures must still pass --check.
  const includesStudy = options.check ? studyFigures.some(wasDrawn) : studyFigures.length > 0;
  if (study && includesStudy)
    await drawFolder({ ...example, data: study, out, chosen: studyFigures }, options);

  printAside(
    `note: ${example.out} is drawn from a small example of short runs. To use your own dataset, add --data DIR.\n`,
  );
  await drawFolder({ ...example, study: undefined, isBrief: !options.only }, options);
}

async function drawFromPaperFile(
  paperFile: string,
  files: readonly string[],
  options: FiguresOptions,
): Promise<void> {
  if (files.length > 0)
    throw new UserError(`--paper draws only the figures of its file: leave out ${files[0]}`);
  const { drawPaper } = await import('./paper.js');
  if (options.out) recordOutputFolder(options.out);
  await drawPaper(paperFile, options);
}

async function drawFromSpecFile(
  specFile: string,
  out: string | undefined,
  style: RenderOptions,
): Promise<void> {
  const paths = await drawSpecFile(specFile, out, style);
  print(`${paths.join('\n')}\n`);
}

async function drawOnEveryChange(files: readonly string[], options: FiguresOptions): Promise<void> {
  if (options.query || isLog(options.data))
    throw new UserError(
      `--watch needs a dataset. Make one: npm run ingest -- ${options.query ? '--query SQL' : options.data} --out DATASET`,
    );
  await using datasets = dataPool(files.length > 0);
  const { data, database } = await chooseDataOrDefault(datasets, files, options);
  await datasets.open(data, database); // fail now if the dataset cannot be opened
  const { watchFigures } = await import('./watch.js');
  // Without `await`, the dataset is closed while the watch goes on.
  return watchFigures(data, files);
}

function listFigures(): void {
  const indent = ' '.repeat(NAME_WIDTH + 2);
  const width = rowWidth() - indent.length;
  for (const { name, question, drawnAs } of figures) {
    const lines = wrapColumns(drawnAs ? `draws ${drawnAs}` : question, width);
    print(`${name.padEnd(indent.length)}${lines.join(`\n${indent}`)}\n`);
  }
}
