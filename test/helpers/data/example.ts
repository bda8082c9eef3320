import { packagePath } from '../../../src/common/paths.js';

/** A small dataset of short runs, which comes with this program. */
export const EXAMPLE = packagePath('data/shipped/example');
