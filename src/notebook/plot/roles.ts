import { SYSTEM_BAR_COLOURS } from '../../figures/parts/faults/grouped.js';
import type { DataRow } from '../data/rows.js';
import type { DrawnRows } from './drawn-rows.js';
import { distinctValues } from './encoding.js';
import { channelOptions, type PlotOptions } from './options.js';

type Options = PlotOptions<DataRow>;

const ROLE_COLOURS = new Map([
  ['leader', { light: '$leader', dark: '$second' }],
  ['follower', { light: '$measured', dark: '$strong' }],
  ['none', { light: '$ended', dark: '$muted' }],
]);
const OTHER_COLOURS = { light: '$node', dark: '$third' };

/** Gives the leader and the follower the colours that they have in the figures. */
export function withRoleColours(rows: DrawnRows, options: Options): { rows: DrawnRows; options: Options } {
  const { color, values } = rows;
  if (!color || options.palette) return { rows, options };
  const names = color.names ?? distinctValues(color.field, values);
  const roles = names.map((name) => roleOf(name, options));
  const shade = options.mark === 'bar' ? 'light' : 'dark';
  const palette = roles.map((role) => (ROLE_COLOURS.get(role) ?? OTHER_COLOURS)[shade]);
  const showsRoles = roles.includes('leader') || roles.includes('follower');
  if (!showsRoles || new Set(palette).size < names.length) return { rows, options };
  return { rows: { ...rows, color: { ...color, names } }, options: { ...options, palette } };
}

/** Whether bars have the colours of roles, on which dots and error bars can be seen. */
export function hasLightColours({ palette }: Options): boolean {
  const lightColours = [...ROLE_COLOURS.values(), OTHER_COLOURS].map(({ light }) => light);
  return Array.isArray(palette) && palette.every((colour) => lightColours.includes(colour));
}

/** Whether bars have the colours of systems. They are solid, as grouped bars are in the figures. */
export function hasSystemBars({ mark, palette }: Options): boolean {
  return (
    mark === 'bar' && Array.isArray(palette) && palette.every((colour) => SYSTEM_BAR_COLOURS.includes(colour))
  );
}

function roleOf(name: unknown, options: Options): string {
  const { rename = {} } = channelOptions(options.color);
  const original = Object.keys(rename).find((key) => rename[key] === name) ?? String(name);
  return original.toLowerCase().replace(/s$/, '');
}
