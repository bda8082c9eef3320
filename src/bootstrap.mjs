#!/usr/bin/env node
// Every npm script calls this. An old Node must get as far as the message, so this file has no static import, no top-level await, and no
// syntax after ES2017 but import().
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(
    `error: Node ${process.versions.node} is too old: install Node 26 or later (https://nodejs.org)`,
  );
  process.exit(1);
}

// a command that waits for something that can no longer happen must not end with 0. With top-level await, Node gives it this status
const markUnfinished = () => {
  process.exitCode = 13;
};
process.once('beforeExit', markUnfinished);
import('./tools/build/start.mjs').then(() => process.off('beforeExit', markUnfinished));
