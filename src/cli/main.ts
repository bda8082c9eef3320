#!/usr/bin/env node
import { setFlagsFromString } from 'node:v8';
import { SHORT_PROCESS_V8_FLAGS } from '../common/v8-flags.js';
import { loadModule, loadProgram } from '../loader/program.js';

const [command = ''] = process.argv.slice(2);
// V8 rejects a code cache that was made under other flags, so these come first
if (command === 'figures') for (const flag of SHORT_PROCESS_V8_FLAGS) setFlagsFromString(flag);
loadProgram(`command ${command}`);

const { newProgram } = loadModule<typeof import('./program.js')>('cli/program.js');
const { runProgram } = loadModule<typeof import('./run-program.js')>('cli/run-program.js');
await runProgram(newProgram());
