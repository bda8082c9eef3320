import { existsSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { counted } from '../common/counted.js';
import { UserError } from '../common/errors.js';
import { rowWidth } from '../common/output.js';
import { isCheckout, packagePath } from '../common/paths.js';
import { SHORT_PROCESS_V8_FLAGS } from '../common/v8-flags.js';
import type { Dataset } from '../dataset/open.js';
import { EXAMPLE, figuresFolder, findDataset, REFERENCE } from '../dataset/places.js';
import { sourceOf } from '../dataset/source.js';
import { figures, figuresOf, MAIN_FIGURES, shippedDataOf } from '../figures/index.js';
import { cacheKey, lacksFurtherFigures, rememberNoFurtherFigures } from '../figures/output/cache.js';
import { checkFigures } from '../figures/output/check.js';
import { checkChoices } from '../figures/output/check-choices.js';
import { chooseFigures, type FigureJob, renderFigures } from '../figures/output/figures.js';
import type { FigureOutcome } from '../figures/output/pages.js';
import { drawSpecFile } from '../figures/output/spec-file.js';
import { added, compileErrors } from '../figures/parts/added.js';
import { givenChoices } from '../figures/parts/choices.js';
import type { Figure, FigureOptions } from '../figures/parts/figure.js';
import { wrapColumns } from '../format/tables/formats.js';
import { readStyle, type Style } from '../notebook/display/style.js';
import { STUDY } from '../vocabulary/shipped-data.js';
import { type ChosenData, isLog } from './data-or-log.js';
import { dataPool } from './figure-data.js';
import { labelsWithBaseline } from './figure-labels.js';
import {
  describeFolder,
  describeLeftOut,
  describeOthers,
  describeOutcome,
  describePictures,
  describeUnchanged,
  hasOwnLine,
  NAME_WIDTH,
  refuseDifferences,
} from './figure-outcomes.js';
import { reportBroken } from './figures-broken.js';
import { readOwnFigures } from './own-figures.js';
import { print, printAside } from './terminal.js';

export interface FiguresOptions extends FigureOptions, Style {
  paper?: string;
  data?: string;
  out?: string;
  only?: string[];
  spec?: string;
  check?: true;
  watch?: true;
  list?: true;
}

/** Draws the built-in figures, or the user's own if `files` is not empty. `options.only` can name figures of both kinds. */
export async function runFigures(files: readonly string[], options: FiguresOptions): Promise<void> {
  if (options.list) return listFigures();
  for (const flag of SHORT_PROCESS_V8_FLAGS) setFlagsFromString(flag);
  if (options.paper) {
    if (files.length > 0)
      throw new UserError(`--paper draws only the figures of its file: leave out ${files[0]}`);
    const { drawPaper } = await import('./figures-paper.js');
    return drawPaper(options.paper, options);
  }
  const style = await readStyle(options);
  if (options.spec) {
    const paths = await drawSpecFile(options.spec, options.out, style);
    print(`${paths.join('\n')}\n`);
    return;
  }
  if (options.watch && isLog(options.data))
    throw new UserError(`--watch needs a dataset. Make one: npm run ingest -- ${options.data} --out DATASET`);
  // an installed package has no reference dataset
  const isBareInPackage =
    options.data === undefined &&
    !options.out &&
    !options.run &&
    files.length === 0 &&
    !findDataset(REFERENCE);
  // beside the five plots, each figure names its own dataset, so no note tells of the default
  const defaultData = pathOf(REFERENCE) ?? EXAMPLE;
  const isMixed = files.length === 0 && !options.watch && studyBeside(defaultData) !== undefined;
  const silentDefault = isBareInPackage || isMixed ? defaultData : undefined;
  await using datasets = dataPool();
  const source = await datasets.choose({ ...options, data: options.data ?? silentDefault });
  const { data, database } = source;
  if (options.watch) {
    await datasets.open(data, database); // fail now if the dataset cannot be opened
    const { watchFigures } = await import('./watch.js');
    return watchFigures(data, files);
  }
  const out = options.out ?? join(figuresFolder(data), database ?? '');
  const study = options.data === undefined && files.length === 0 ? studyBeside(data) : undefined;
  const drawsAll = files.length === 0 && !options.only && !options.run && !options.check;
  const dataKey = drawsAll && cacheKey([await datasets.checksum(study ?? data), database], {});
  const figuresOfData = async () =>
    dataKey && lacksFurtherFigures(out, dataKey)
      ? figures
      : figuresOf(await datasets.open(study ?? data, database));
  const drawing: Drawing = {
    ...source,
    ...(await selectFigures(files, options, figuresOfData)),
    checksum: datasets.checksum,
    open: (folder) => datasets.open(folder, database),
    style,
    out,
    study,
    hasOwnFiles: files.length > 0,
  };
  if (study && data === EXAMPLE && !isBareInPackage) printAside(exampleNote(drawing.chosen, options.run));
  await (isBareInPackage ? drawInPackage : draw)(drawing, options);
  if (dataKey && existsSync(out) && drawing.chosen.every((figure) => figures.includes(figure)))
    await rememberNoFurtherFigures(out, dataKey);
}

function exampleNote(chosen: readonly Figure[], run: string | undefined): string {
  const names = chosen.map(({ name }) => name).filter((name) => !shippedDataOf(name, run));
  if (names.length === 0) return '';
  return `note: there is no ${REFERENCE} here, so the command uses the example ${EXAMPLE} for ${names.join(', ')}. For another dataset, add --data DIR.\n`;
}

/** The figures of one folder. */
interface Drawing extends Pick<ChosenData, 'data' | 'database' | 'answers'> {
  out: string;
  open(folder: string): Promise<Dataset>;
  checksum(folder: string): Promise<string>;
  chosen: readonly Figure[];
  loadErrors: readonly string[];
  /** What was read from the files that the options name. */
  style: Pick<FigureJob, 'fonts' | 'palette' | 'width'>;
  /** The dataset of the five plots. If it is set, figures that have shipped data of their own are not drawn from `data`. */
  study: string | undefined;
  hasOwnFiles: boolean;
  /** Whether to print only notes and warnings. */
  isBrief?: boolean;
}

/** Returns the dataset of the five plots. That of an installed package does not displace a data/reference of the user. */
function studyBeside(data: string): string | undefined {
  const isOfPackage = !isCheckout && findDataset(STUDY) === packagePath(STUDY);
  return isOfPackage && data !== EXAMPLE ? undefined : pathOf(STUDY);
}

function pathOf(shipped: string): string | undefined {
  const found = findDataset(shipped);
  return found && (relative('.', found) || '.');
}

/** Draws the five plots where a clone has them, and then the example into its own folder, where papers may include its figures. */
async function drawInPackage(example: Drawing, options: FiguresOptions): Promise<void> {
  const { study, database = '' } = example;
  const out = join(figuresFolder(REFERENCE), database);
  // faults and labels are chosen for one dataset, so no figure is drawn from both
  if (givenChoices(options).length > 0) return draw({ ...example, out }, options);
  const chosen = example.chosen.filter(({ name }) => shippedDataOf(name));
  // a project that only keeps the figures of the example still passes --check
  const isWanted = chosen.some(({ name }) => !options.check || existsSync(join(out, `${name}.vl.json`)));
  if (study && isWanted) await draw({ ...example, data: study, out, chosen }, options);
  printAside(
    `note: ${example.out} is drawn from a small example of short runs. To use your own dataset, add --data DIR.\n`,
  );
  await draw({ ...example, study: undefined, isBrief: !options.only }, options);
}

async function draw(drawing: Drawing, options: FiguresOptions): Promise<void> {
  const { data, database, answers, out, chosen, loadErrors, style, study, hasOwnFiles, isBrief } = drawing;
  const folderOf = ({ name }: Pick<Figure, 'name'>) => {
    const shipped = study && shippedDataOf(name, options.run);
    return shipped ? (pathOf(shipped) ?? data) : data;
  };
  const nameOf = (folder: string) => [basename(resolve(folder)), database ?? []].flat().join('/');
  const noteOf = (figure: Figure) =>
    study && folderOf(figure) !== study ? nameOf(folderOf(figure)) : undefined;
  const folders = [...new Set(chosen.map(folderOf))];
  const leftOut: FigureOutcome[] = [];
  const drawn: FigureOutcome[] = [];
  const broken: FigureOutcome[] = [];
  const hasAllFigures = !hasOwnFiles && !options.only && !options.run;
  const isFirstLook = study && hasAllFigures && added.length === 0 && !options.check;
  const checksums = new Map<string, string>();
  for (const folder of folders) checksums.set(folder, await drawing.checksum(folder));
  const { only: _only, out: _out, palette: _palette, width: _width, ...drawOptions } = options;
  const job: FigureJob = {
    ...options,
    labels: labelsWithBaseline(options),
    width: style.width,
    fonts: style.fonts,
    palette: style.palette,
    out,
    chosen,
    dataset: nameOf(data),
    otherDatasetOf: (figure) => (folderOf(figure) === data ? undefined : nameOf(folderOf(figure))),
    hasAllFigures,
    withFormerNames: !hasOwnFiles && !options.only,
    sourceOf: (figure) => sourceOf(folderOf(figure), answers === undefined ? undefined : options.data),
    open: (figure) => drawing.open(folderOf(figure)),
    optionsOf: (figure) => ({ datasetNote: noteOf(figure) }),
    cacheKeyOf(figure) {
      // the user's own code may read anything
      if (hasOwnFiles || added.flat().includes(figure)) return undefined;
      return cacheKey([figure.name, noteOf(figure), checksums.get(folderOf(figure))], {
        ...drawOptions,
        ...style,
      });
    },
    onOutcome(outcome) {
      if (outcome.threw) broken.push(outcome);
      else if (outcome.missing !== undefined) leftOut.push(outcome);
      else {
        drawn.push(outcome);
        if (!isBrief && (!job.hasAllFigures || hasOwnLine(outcome)))
          print(describeOutcome(outcome, folders.length > 1 ? folderOf(outcome.figure) : undefined));
        if (isFirstLook && outcome.figure.name === MAIN_FIGURES.at(-1))
          print(`${join(out, 'overview.pdf')} is ready; the other figures follow\n`);
      }
    },
  };
  await checkChoices(chosen, job.open, options, options.only !== undefined);
  // check in the background whether the dataset was modified, and warn at the end
  const warning = import('../sharing/verify/checksums.js').then(({ changesWarning }) =>
    Promise.all(folders.map((folder) => changesWarning(folder))),
  );
  try {
    if (options.check) refuseDifferences(await checkFigures(job));
    const outcomes = options.check ? [] : await renderFigures(job);
    if (job.hasAllFigures && !isBrief) print(describeOthers(drawn));
    printAside(describeUnchanged(drawn));
    // which runs the shipped data lacks is of no use to a reader who has added no figure
    const told = isFirstLook || isBrief ? leftOut.filter(({ lacksData }) => !lacksData) : leftOut;
    // a single file lacks the runs for most figures, and their reasons would bury the answer
    if (answers === undefined) print(describeLeftOut(told, loadErrors));
    else if (leftOut.length > 0)
      print(
        `${describeLeftOut([], loadErrors)}${counted(leftOut.length, 'figure')} left out: ${join(out, 'index.html')} explains why\n`,
      );
    if (!options.check) print(`${describeFolder(job, outcomes)}${isBrief ? '' : `figures are in ${out}\n`}`);
    else if (broken.length === 0) print('all figures match the dataset\n');
    if (isFirstLook)
      print(
        `The five plots, in one picture: ${join(out, 'overview.pdf')}. All figures: ${join(out, 'index.html')}\n`,
      );
    if (answers !== undefined) print(`\n${answers}${describePictures(drawn, out)}`);
    reportBroken(broken);
  } finally {
    printAside((await warning).join(''));
  }
}

async function selectFigures(
  files: readonly string[],
  { only = [], run }: FiguresOptions,
  figuresOfData: () => Promise<readonly Figure[]>,
) {
  const { userFigures, errors } = await readOwnFigures(files);
  const loadErrors = [...compileErrors, ...errors];
  const isListed = (name: string) => [...figures, ...userFigures].some((one) => one.name === name);
  const needsData = only.length > 0 ? !only.every(isListed) : !run && userFigures.length === 0;
  const ours = needsData ? await figuresOfData() : figures;
  // a figure of the user replaces the built-in figure of the same name
  const builtIn = ours.filter((one) => !userFigures.some(({ name }) => name === one.name));
  const available = [...builtIn, ...userFigures];
  const unknown = only.find((name) => !available.some((one) => one.name === name));
  if (unknown && loadErrors.length > 0)
    throw new UserError(
      `unknown figure: ${unknown}\nThe figure may be in a file with an error:\n${loadErrors.join('\n')}`,
    );
  const candidates = only.length > 0 || userFigures.length === 0 ? available : userFigures;
  const chosen = chooseFigures(candidates, only, run);
  if (run && !chosen.some((one) => one.ofRun)) {
    const singleRunFigures = available.filter((one) => one.ofRun).map((one) => one.name);
    throw new UserError(
      `--run applies only to figures of individual runs. Name one of them with --only: ${singleRunFigures.join(', ')}`,
    );
  }
  return { chosen, loadErrors };
}

function listFigures(): void {
  const indent = ' '.repeat(NAME_WIDTH + 2);
  const width = rowWidth() - indent.length;
  for (const { name, question, drawnAs } of figures) {
    const lines = wrapColumns(drawnAs ? `draws ${drawnAs}` : question, width);
    print(`${name.padEnd(indent.length)}${lines.join(`\n${indent}`)}\n`);
  }
}
