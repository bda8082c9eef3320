// The command line with the tools of the repository, which the npm package does not have.
import { newProgram } from '../cli/program.js';
import { runProgram } from '../cli/run-program.js';
import { TOOLS } from './commands/index.js';

await runProgram(newProgram(TOOLS));
