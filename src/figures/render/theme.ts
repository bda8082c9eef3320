import type { Config } from 'vega-lite';
import { type Fonts, fontStack, INTER } from './fonts.js';
import type { Spec } from './spec.js';

/** Replaces colours of a theme. For example, `{ ink: '#000000' }` replaces `$ink` in `PALETTE`. */
export type Palette = Readonly<Record<string, string>>;

/** Just over 7 pt. */
export const MIN_FONT_PX = 9.4;

export const THEMES = ['light', 'dark', 'grey'] as const;
export type Theme = (typeof THEMES)[number];

/**
 * The colours, by their names in specs. In the light theme no two are equal, so that {@link restoreColourNames} can find their names.
 * Colour-blind people can tell apart the colours within one figure (after Okabe and Ito).
 */
const PALETTE = {
  $paper: { light: '#ffffff', dark: '#14181d' },
  $ink: { light: '#1a1a1a', dark: '#f2f2f2' },
  $muted: { light: '#5c5c5c', dark: '#b4bac2' },
  $line: { light: '#b8b8b8', dark: '#6a727c' },
  $grid: { light: '#e9e9e9', dark: '#2b3138' },
  $window: { light: '#fbeccb', dark: '#4d4120' },
  $none: { light: '#f0cdb8', dark: '#6b3a1d' },
  $measured: { light: '#7fb3d9', dark: '#3b69a8' },
  $leader: { light: '#f0a35e', dark: '#9a5a1c' },
  $node: { light: '#8fcfae', dark: '#2c6e52' },
  $strong: { light: '#0b5c94', dark: '#569bfb' },
  $published: { light: '#b3470f', dark: '#e87b3c' },
  $ok: { light: '#a9d2ee', dark: '#3b69a8' },
  $fail: { light: '#b34710', dark: '#e87b3c' },
  $unknown: { light: '#b87a00', dark: '#ffdd33' },
  $ended: { light: '#c9c9c9', dark: '#6a727c' },
  $second: { light: '#d9822b', dark: '#ffbf80' },
  $third: { light: '#2e7d5b', dark: '#49eb9f' },
  $better: { light: '#9ccbea', dark: '#2f6d9f' },
  $neutral: { light: '#f4f4f4', dark: '#2b3138' },
  $worse: { light: '#d0703a', dark: '#e68a4a' },
  $heatlow: { light: '#dbe9f5', dark: '#1d3a55' },
  $heathigh: { light: '#08306b', dark: '#d8ecff' },
} as const;

export const SERIES_COLOURS = ['$strong', '$published', '$third', '$unknown', '$muted', '$second'] as const;

export const COLOUR_NAMES: readonly string[] = Object.keys(PALETTE).map((name) => name.slice(1));

/** Replaces each name of a colour in a spec, such as `$ink`, with its value in `overrides`, or else in the theme. */
export function resolveColours(spec: Spec, theme: Theme, overrides: Palette = {}): Spec {
  const json = JSON.stringify(spec);
  const palette = themeColours(theme, withBarColour(overrides, json));
  return JSON.parse(json, (key, value) => {
    // these hold the user's names
    if (key === 'text' || key === 'label') return value;
    if (typeof value !== 'string' || !/^\$[a-z]+$/.test(value)) return value;
    const colour = palette[value];
    if (!colour)
      throw new Error(`unknown colour in a spec: ${value}; there are: ${Object.keys(palette).join(', ')}`);
    return colour;
  });
}

/** A user's `measured` colours the bars of any role, unless a figure must tell roles apart. */
function withBarColour(overrides: Palette, json: string): Palette {
  const { measured } = overrides;
  if (!measured) return overrides;
  const roleColours = ['$leader', '$measured', '$node'].filter((name) => json.includes(`"${name}"`));
  return roleColours.length > 1 ? overrides : { leader: measured, node: measured, ...overrides };
}

/** Replaces the colours of the light theme by their names, so that a drawn spec can get another theme or palette. */
export function restoreColourNames(spec: Spec): Spec {
  const names = new Map<unknown, string>(Object.entries(PALETTE).map(([name, { light }]) => [light, name]));
  return JSON.parse(JSON.stringify(spec), (_, value) => names.get(value) ?? value);
}

function themeColours(theme: Theme, overrides: Palette): Readonly<Record<string, string>> {
  const colours = Object.entries(PALETTE).map(([name, colour]) => {
    const ofTheme = theme === 'grey' ? (GREYS[name] ?? greyOf(colour.light)) : colour[theme];
    return [name, overrides[name.slice(1)] ?? ofTheme];
  });
  return Object.fromEntries(colours);
}

/** The colours of series, and of roles, are about equally bright, so they need greys of their own. */
const GREYS: Palette = {
  $leader: '#8c8c8c',
  $strong: '#111111',
  $published: '#8a8a8a',
  $third: '#c4c4c4',
  $unknown: '#3c3c3c',
  $second: '#a6a6a6',
};

/** The grey of the same brightness, by ITU-R BT.601. */
function greyOf(colour: string): string {
  const part = (at: number) => Number.parseInt(colour.slice(at, at + 2), 16);
  const brightness = Math.round(0.299 * part(1) + 0.587 * part(3) + 0.114 * part(5));
  return `#${brightness.toString(16).padStart(2, '0').repeat(3)}`;
}

export function themeConfig(theme: Theme, overrides: Palette = {}, fonts: Fonts = INTER): Config {
  const colour = themeColours(theme, overrides) as Record<keyof typeof PALETTE, string>;
  const shades = [colour.$heatlow, colour.$heathigh];
  const labels = {
    labelFontSize: MIN_FONT_PX,
    labelColor: colour.$ink,
    labelLimit: 0,
    titleColor: colour.$muted,
  };
  const textStyle = { ...labels, titleFontWeight: 'normal', titleLimit: 0 } as const;
  return {
    font: fontStack(fonts),
    background: colour.$paper,
    padding: 4,
    // with axes and a legend, a figure with one plot of this height is at most 60 mm high
    view: { stroke: null, continuousHeight: 150, discreteHeight: { step: 17 } },
    mark: { color: colour.$strong },
    range: {
      category: SERIES_COLOURS.map((name) => colour[name]),
      ramp: shades,
      heatmap: shades,
      ordinal: shades,
    },
    axis: {
      ...textStyle,
      titleFontSize: 9.5,
      domainColor: colour.$line,
      tickColor: colour.$line,
      gridColor: colour.$grid,
      tickSize: 3,
      titlePadding: 7,
      labelPadding: 4,
      labelFlush: false,
    },
    axisY: {
      titleAngle: 0,
      titleAlign: 'left',
      titleAnchor: 'end',
      titleBaseline: 'bottom',
      titleX: 0,
      titleY: -7,
      domain: false,
      ticks: false,
    },
    axisX: { labelPadding: 5, labelSeparation: 1.5, grid: true, domain: false, ticks: false },
    // no grid, because its lines would cross the cells of a heat map
    axisBand: { grid: false },
    legend: {
      ...textStyle,
      titleFontSize: MIN_FONT_PX,
      orient: 'bottom',
      direction: 'horizontal',
      columnPadding: 12,
      symbolLimit: 0,
      symbolSize: 45,
      offset: 8,
      // stacks several legends. Vega-Lite has no type for `layout`, but passes it on to Vega
      ...({ layout: { bottom: { direction: 'vertical', margin: 6, anchor: 'middle' } } } as object),
    },
    header: { ...labels, labelFontWeight: 600, titleFontSize: 9.5 },
    text: { fontSize: MIN_FONT_PX, color: colour.$ink },
    title: {
      fontSize: 12,
      fontWeight: 600,
      color: colour.$ink,
      anchor: 'start',
      frame: 'bounds',
      offset: 10,
      limit: 0,
    },
  };
}
