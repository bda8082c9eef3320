// library.js CALL INPUT FILE OUT: what a script does with the library, from a file of results on.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { openDataset, plot, summarize } from '../../../index.js';
import { INPUTS } from './inputs.js';

const [call, name = '', file, out = ''] = process.argv.slice(2);
const input = INPUTS[name];
if (!input) throw new Error(`unknown input ${name}`);

const data = await openDataset(file, input.options);
const table = await data.frame(input.sql);
if (call === 'summarize') console.log(summarize(table, input.summarize).shape);
if (call === 'plot') {
  mkdirSync(out);
  await plot(table, input.plot).save(join(out, 'plot.pdf'));
}
data.close();
