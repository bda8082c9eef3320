import type { Figure } from './figure.js';

// A user may put figures into src/figures/ without listing them in index.ts. The build writes its own version of this module into dist/,
// with these figures (see src/tools/build/added-figures.mjs).

export const added: readonly (Figure | Figure[])[] = [];

/** Why figures of the user were left out: the messages of the compiler. */
export const compileErrors: readonly string[] = [];
