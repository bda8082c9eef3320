import { escapeLatex, withGreekAsMath } from '../../common/latex.js';
import { type Contributor, isGroup } from '../../dataset/contributors.js';
import { type Cited, type DataPackage, slugOf } from '../../dataset/datapackage.js';
import { dayOf } from '../../dataset/date.js';
import { escapeMarkdown } from '../../format/tables/markdown.js';

const START = 'To cite this dataset: ';
const PARENT_START = 'It has runs from: ';
const CHANGE_START = 'Changes from version ';
/** The citation that a page has already. It may have only its first line. */
const EARLIER = new RegExp(
  `^${START}.*(\n\n(${PARENT_START}|${CHANGE_START}).*)*(\n\n\`\`\`bibtex\n[^]*?\n\`\`\`$)?`,
  'm',
);

/** Adds how to cite a dataset, and those that it is a subset of, to its page, or updates that. A page by hand may have another heading than the title. */
export function withCitation(page: string, dataPackage: DataPackage): string {
  const parents = dataPackage.sources ?? [];
  const citation = [
    `${START}${referenceTo({ ...dataPackage, path: dataPackage.id })}`,
    ...parents.map((parent) => `${PARENT_START}${referenceTo(parent)}`),
    ...(dataPackage.changes ?? []).map((line) => `${CHANGE_START}${escapeMarkdown(line)}.`),
    `\`\`\`bibtex\n${bibtexOf(dataPackage)}\n\`\`\``,
  ].join('\n\n');
  return EARLIER.test(page) ? page.replace(EARLIER, () => citation) : `${page.trimEnd()}\n\n${citation}\n`;
}

const yearOf = ({ created = '' }: Cited) => dayOf(created)?.slice(0, 4);

function referenceTo(dataset: Cited): string {
  const { contributors = [], title, version, path } = dataset;
  const authors = contributors.map((person) => person.title).join(', ');
  const parts = [authors, `“${title}”`, version && `version ${version}`, yearOf(dataset)].filter(Boolean);
  return `${escapeMarkdown(parts.join(', '))}${path ? `, <${path}>` : ''}.`;
}

function bibtexOf(dataPackage: DataPackage): string {
  const datasets: Cited[] = [{ ...dataPackage, path: dataPackage.id }, ...(dataPackage.sources ?? [])];
  const keys = datasets.map(({ name, title }) => slugOf(name ?? title) || 'dataset');
  const uniqueKeys = keys.map((key, i) => (keys.indexOf(key) === i ? key : `${key}-${i}`));
  return datasets.map((dataset, i) => bibtexEntry(dataset, uniqueKeys[i])).join('\n\n');
}

/** Braces keep BibTeX from reading the name of a group as a first and a last name. */
function bibtexName(contributor: Contributor): string {
  const name = bibtexText(contributor.title);
  return isGroup(contributor) ? `{${name}}` : withBracedLetters(name);
}

/** BibTeX would cut an initial such as É after its first byte. */
function withBracedLetters(name: string): string {
  return name.replace(/(?<![\p{L}{])[^\0-\x7f]/gu, '{\\relax $&}');
}

/** Double braces keep the capitals of a title. */
function bibtexEntry(dataset: Cited, key = ''): string {
  const { contributors = [], title, version, path } = dataset;
  const fields = {
    author: contributors.map(bibtexName).join(' and ') || 'Anonymous',
    title: `{${bibtexText(title)}}`,
    year: yearOf(dataset),
    note: version ? `Dataset, version ${bibtexText(version)}` : 'Dataset',
    doi: path && /^https:\/\/doi\.org\/(10\.[^{}]+)$/.exec(path)?.[1],
    url: path && encodeURI(path),
  };
  const lines = Object.entries(fields).flatMap(([name, value]) => (value ? `  ${name} = {${value}}` : []));
  return `@misc{${key},\n${lines.join(',\n')}\n}`;
}

/** BibTeX counts even escaped braces. */
function bibtexText(text: string): string {
  return withGreekAsMath(escapeLatex(text))
    .replaceAll('\\{', '\\textbraceleft{}')
    .replaceAll('\\}', '\\textbraceright{}');
}
