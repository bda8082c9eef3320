import type { Role } from '../../results/performance/order.js';

/** A finding as pages show it. */
export interface Tile {
  label: string;
  value: string;
  /** Continues the value. */
  detail: string;
  role?: Role;
}

export type Statement = Tile & { sentence: string };
