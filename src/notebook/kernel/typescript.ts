import { createRequire } from 'node:module';
import type TypeScript from 'typescript';

const converterPath = createRequire(import.meta.url).resolve('tslab/dist/converter');

/** The compiler that tslab uses. */
export const ts: typeof TypeScript = createRequire(converterPath)('@tslab/typescript-for-tslab');
