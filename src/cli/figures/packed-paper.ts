// The option --paper of `pack`: the paper's file, pointed at the packed dataset.

import { readFileSync } from 'node:fs';
import { basename, dirname, extname, relative, sep } from 'node:path';
import { stringify } from 'yaml';
import { adaptCommands } from '../../common/adapt-commands.js';
import { UserError } from '../../common/errors.js';
import { ATTACHMENT_NAME, type Attachments } from '../../dataset/files.js';
import { drawFigures } from '../../figures/output/draw.js';
import { readPalette } from '../../figures/render/palette.js';
import type { Writer } from '../../sharing/documents/documents.js';
import { type DataPool, dataPool } from './data.js';
import { paperJob } from './paper.js';
import { type Paper, type PaperEntry, type PaperOptions, readPaper, SECTIONS } from './paper-file.js';
import { allEntries, confineIfReceived, obstacleOf } from './received-paper.js';

const HEADING = '## Rebuild the paper';
const EARLIER_SECTION = new RegExp(`\\n${HEADING}\\n[^]*?\\n\`\`\`\\n`);

/**
 * Returns a writer of the README that also attaches the paper's file.
 * @throws UserError unless the dataset in `folder` alone gives every figure, table and number of the paper
 */
export async function withPaper(makeReadme: Writer, file: string, folder: string): Promise<Writer> {
  const paper = await readPaper(file);
  await confineIfReceived(paper);
  await requireSameResults(paper, folder);
  const files = filesOf(paper);
  return async (data, attachments, filesFolder) => {
    const readme = (await makeReadme(data, attachments, filesFolder)).replace(EARLIER_SECTION, '');
    for (const [name, content] of files) attachments.set(name, content);
    const [name] = files.keys();
    const links = [...files.keys()].map((path) => `[${path}](${path})`).join(', ');
    const command = adaptCommands(`npm run figures -- --paper DIR/${name}`);
    return `${readme}\n${HEADING}\n\nIf DIR is this folder, the following command writes the figures, tables and numbers of ${links} into it:\n\n\`\`\`sh\n${command}\n\`\`\`\n`;
  };
}

async function requireSameResults(paper: Paper, folder: string): Promise<void> {
  const refusal = (name: string, reason: string) =>
    new UserError(
      `${paper.file}: ${name} cannot be packed: ${reason}\nIf its data has changed, ingest that into ${folder} again with --force. Otherwise, make it from ${folder} with sql, or leave it out`,
    );
  for (const [name, options] of allEntries(paper)) {
    const obstacle = obstacleOf(options);
    if (obstacle) throw refusal(name, obstacle);
  }
  await using pool = dataPool(false, false);
  const expected = await resultsOf(paper, pool);
  const actual = await resultsOf(pointedAt(paper, folder), pool).catch((cause: unknown) => {
    if (!(cause instanceof UserError)) throw cause;
    throw new UserError(`the paper needs another dataset than ${folder}: ${cause.message}`, { cause });
  });
  const [different] = expected.find(([, result], index) => result !== actual[index]?.[1]) ?? [];
  if (different) throw refusal(different, `its data gives other results than ${folder}`);
}

async function resultsOf(paper: Paper, pool: DataPool): Promise<[name: string, result: string][]> {
  const job = await paperJob(paper, pool);
  const { tables = [], numbers = [] } = job.ownTexts ?? {};
  const results = [...tables, ...numbers].map(({ name, text }): [string, string] => [name, text]);
  const drawings = drawFigures(job.open, job.chosen, (figure) => ({
    ...job.optionsOf?.(figure),
    skipPictures: true,
  }));
  for await (const { figure, drawn } of drawings) {
    if (drawn.missing) throw new UserError(`${paper.file}: ${figure.name}: ${drawn.missing}`);
    results.push([figure.name, JSON.stringify(drawn)]);
  }
  return results;
}

function pointedAt(paper: Paper, data: string, change = (options: PaperOptions) => options): Paper {
  const withoutData = ({ data: _data, query: _query, ...options }: PaperOptions) => change(options);
  const [figures = [], tables = [], numbers = []] = SECTIONS.map((section) =>
    paper[section].map(([name, options]): PaperEntry => [name, withoutData(options)]),
  );
  return { ...paper, defaults: { data, ...withoutData(paper.defaults) }, figures, tables, numbers };
}

/** The paper's file, and then its fonts. The file is written anew, so it has no comments and no paths of this machine. */
function filesOf(paper: Paper): Attachments {
  const fonts = [
    ...new Set([paper.defaults, ...paper.figures.map(([, own]) => own)].flatMap(({ font }) => font ?? [])),
  ];
  const fontName = (path: string) => `paper-font-${fonts.indexOf(path) + 1}${extname(path)}`;
  const packed = pointedAt(paper, '.', ({ font, palette, ...options }) => ({
    ...options,
    font: font && [font].flat().map(fontName),
    palette: typeof palette === 'string' ? readPalette(palette) : palette,
  }));
  const out = relative(dirname(paper.file), paper.out).replaceAll(sep, '/');
  const sections = SECTIONS.filter((section) => packed[section].length > 0);
  const content = {
    out: ATTACHMENT_NAME.test(out) && !out.startsWith('results') ? out : 'figs',
    defaults: packed.defaults,
    ...Object.fromEntries(sections.map((section) => [section, Object.fromEntries(packed[section])])),
  };
  const name = basename(paper.file);
  return new Map([
    [/^\w[\w.-]*\.ya?ml$/.test(name) ? name : 'paper.yml', Buffer.from(stringify(content, { lineWidth: 0 }))],
    ...fonts.map((path) => [fontName(path), readFileSync(path)] as const),
  ]);
}
