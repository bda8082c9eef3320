import assert from 'node:assert/strict';
import { test } from 'vitest';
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
  author = {{Ada}},
  title = {{A *new* one}},
  year = {2026},
  note = {Dataset, version 1.1.0},
  url = {https://doi.org/10.1234/5}
}
\`\`\`
`,
  );
});
