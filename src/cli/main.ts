#!/usr/bin/env node
import { loadModule, loadProgram } from '../loader/program.js';

const [command = ''] = process.argv.slice(2);
loadProgram(`command ${command}`);

const { newProgram } = loadModule<typeof import('./program.js')>('cli/program.js');
const { runProgram } = loadModule<typeof import('./run-program.js')>('cli/run-program.js');
await runProgram(newProgram());
