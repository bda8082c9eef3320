import { packagePath } from '../../common/paths.js';
import { readIfThere } from '../../common/read-if-there.js';
import atAGlance from '../../figures/diagnostics/at-a-glance.js';
import databases from '../../figures/diagnostics/databases.js';
import { renderSpec } from '../../figures/render/render.js';
import { fixTextWidths } from '../../figures/render/text-widths.js';
import { widthInPx } from '../../figures/render/width.js';
import type { PageUpdate } from '../../pages/readme/dataset-page.js';
import type { Comparison } from './comparison-cells.js';

const PHONE_PX = 400;

/** Draws the figures `at-a-glance` and `databases` with the cells of both datasets, for light and for dark pages. */
export async function comparisonPictures({ glance, matrix }: Comparison): Promise<PageUpdate[]> {
  const figures = [
    { name: atAGlance.name, width: PHONE_PX, spec: atAGlance.spec(glance, PHONE_PX) },
    {
      name: databases.name,
      width: widthInPx('full'),
      spec: databases.spec(matrix, widthInPx('full')),
    },
  ];
  const pictures: PageUpdate[] = [];
  for (const { name, width, spec } of figures)
    for (const theme of ['light', 'dark'] as const) {
      const path = packagePath('docs/plots', `${name}${theme === 'dark' ? '-dark' : ''}.svg`);
      const { svg } = await renderSpec(spec, { width, theme });
      pictures.push({ path, before: readIfThere(path) ?? '', after: await fixTextWidths(svg) });
    }
  return pictures;
}
