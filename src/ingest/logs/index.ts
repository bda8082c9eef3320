export { logOfCapture } from './find.js';
export type { Log } from './log.js';
export { type LogOptions, parseLogOptions } from './options.js';
export { readLogs } from './read.js';
export { addAttempts } from './write-attempts.js';
