import { benchBase } from './benchbase.js';
import { gatling } from './gatling.js';
import { hey } from './hey.js';
import { jmeter } from './jmeter.js';
import { k6 } from './k6.js';
import { oha } from './oha.js';
import { pgbench } from './pgbench.js';
import { probe } from './probe.js';
import type { Tool } from './tool.js';
import { vegeta } from './vegeta.js';
import { goYcsb, ycsb } from './ycsb.js';

export const TOOLS: readonly Tool[] = [
  pgbench,
  k6,
  vegeta,
  hey,
  oha,
  ycsb,
  goYcsb,
  jmeter,
  gatling,
  benchBase,
  probe,
];
