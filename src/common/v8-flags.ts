/** Makes V8 optimise code later, which speeds up a process that runs for only seconds. Node 22 and later neither need nor have the flag. */
export const SHORT_PROCESS_V8_FLAGS: readonly string[] =
  Number.parseInt(process.versions.v8, 10) < 12 ? ['--interrupt-budget=1200000'] : [];
