import { hey } from './hey.js';
import { jmeter } from './jmeter.js';
import { k6Csv, k6Json } from './k6.js';
import { pgbench } from './pgbench.js';
import type { Tool } from './tool.js';
import { vegetaCsv, vegetaJson } from './vegeta.js';
import { goYcsb, ycsb } from './ycsb.js';

export const TOOLS: readonly Tool[] = [
  pgbench,
  k6Csv,
  k6Json,
  vegetaCsv,
  vegetaJson,
  hey,
  ycsb,
  goYcsb,
  jmeter,
];
