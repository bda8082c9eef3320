import type { MadeUpLoad } from './made-up-client.js';

const SLOW = {
  scenario: 'slow',
  fault: 'disk-slow',
  target_role: 'leader',
  severity: 5,
  severity_unit: 'ms',
  fault_confirmed: true,
} as const;
const CLOSED = { durationS: 5, arrivals: 'closed' } as const;

/** A small study of speed. Without a fault, 50 writes a second take 5 ms each. With it, 20 take 10 ms, and then 30 take 20 ms. */
export const SLOW_DISK: Record<string, MadeUpLoad> = {
  'calm-1': { ...CLOSED, perS: 100, writeMs: 5 },
  'calm-2': { ...CLOSED, perS: 100, writeMs: 5, run: { trial: 2 } },
  'slow-1': { ...CLOSED, perS: 40, writeMs: 10, run: SLOW },
  'slow-2': { ...CLOSED, perS: 60, writeMs: 20, run: { ...SLOW, trial: 2 } },
  missed: { ...CLOSED, perS: 100, run: { ...SLOW, trial: 3, fault_confirmed: false } },
};
