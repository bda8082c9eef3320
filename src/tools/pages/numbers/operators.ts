import { rangeOf } from '../../../../test/helpers/data/committed-datasets.js';
import type { PageNumbers } from './fill.js';

export const OPERATORS_NUMBERS: PageNumbers = {
  'frozen-for': async () => `${await rangeOf('leader-lost', 'until_s', 'recovery', "scenario = 'frozen'")} s`,
};
