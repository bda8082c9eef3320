import type { DefineCommand } from '../../cli/options.js';
import { bench } from './bench.js';
import { readme } from './readme.js';
import { release } from './release.js';
import { test } from './test.js';

export const TOOLS: Readonly<Record<string, DefineCommand>> = { test, bench, readme, release };
