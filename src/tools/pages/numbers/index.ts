import { DATABASES_NUMBERS } from './databases.js';
import { NUMBERS_BY_DATASET } from './datasets.js';
import type { PageNumbers } from './fill.js';
import { OPERATORS_NUMBERS } from './operators.js';
import { README_NUMBERS } from './readme.js';

export const NUMBERS_BY_PAGE: Readonly<Record<string, PageNumbers>> = {
  'README.md': README_NUMBERS,
  'data/DATABASES.md': DATABASES_NUMBERS,
  'data/OPERATORS.md': OPERATORS_NUMBERS,
  ...Object.fromEntries(
    Object.entries(NUMBERS_BY_DATASET).map(([dataset, numbers]) => [`data/${dataset}/README.md`, numbers]),
  ),
};
