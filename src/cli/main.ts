#!/usr/bin/env node
import { newProgram } from './program.js';
import { runProgram } from './run-program.js';

await runProgram(newProgram());
