import assert from 'node:assert/strict';
import { test } from 'vitest';
import { parseContributor } from '../../dataset/contributors.js';
import type { DataPackage } from '../../dataset/datapackage.js';
import { withCitation } from './citation.js';

const described = (title: string) =>
  ({
    title,
    contributors: [{ title: 'Ada' }],
    version: '1.1.0',
    created: '2026-01-02',
    id: 'https://doi.org/10.1234/5',
  }) as DataPackage;

test('a page that is packed again has one citation, with the new title as text', () => {
  const page = withCitation(withCitation('# Notes\n', described('Old')), described('A *new* one'));
  assert.equal(
    page,
    `# Notes

To cite this dataset: Ada, “A \\*new\\* one”, version 1.1.0, 2026, <https://doi.org/10.1234/5>.

\`\`\`bibtex
@misc{a-new-one,
  author = {Ada},
  title = {{A *new* one}},
  year = {2026},
  note = {Dataset, version 1.1.0},
  doi = {10.1234/5},
  url = {https://doi.org/10.1234/5}
}
\`\`\`
`,
  );
});

test('BibTeX has people as people, groups in braces, and Greek letters as mathematics', () => {
  const names = [
    'Josiah Carberry',
    'Carberry, Émile',
    'The dqlite-reliability authors',
    'Systems Lab',
    '{Red Hat}',
    'John Smith, Jr.',
  ];
  const page = withCitation('', {
    ...described('α and Δ'),
    contributors: names.map((name) => ({ ...parseContributor(name) })),
  });
  assert.ok(
    page.includes(
      String.raw`author = {Josiah Carberry and Carberry, {\relax É}mile and {The dqlite-reliability authors} and {Systems Lab} and {Red Hat} and {John Smith, Jr.}}`,
    ),
  );
  assert.ok(page.includes(String.raw`title = {{\ensuremath{\alpha} and \ensuremath{\Delta}}}`));
});

test('a page says once what each version changed', () => {
  const corrected = { ...described('Mine'), changes: ['1.0.0 to 1.1.0: 1 run removed'] };
  const page = withCitation(withCitation('', corrected), corrected);
  assert.equal(page.match(/Changes from version 1.0.0 to 1.1.0: 1 run removed\./g)?.length, 1);
});
