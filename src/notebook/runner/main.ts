// Starts the child process that runs a notebook's cells.

import { loadCompiler } from '../../loader/compiler.js';
import { loadModule, loadProgram } from '../../loader/program.js';

process.once('exit', loadCompiler().storeCache);
loadProgram('notebook');
loadModule('notebook/runner/execute.js');
