/// <reference lib="dom" />
import { Error as ERROR_LEVEL, logger, parse, View } from 'vega';
import { compile, type TopLevelSpec } from 'vega-lite';
import { Handler } from 'vega-tooltip';

const tooltips = new Handler();
/** The figures use Inter. The other fonts are fallbacks for readers who do not have it. */
const font = "Inter, 'Helvetica Neue', Arial, sans-serif";

/** Draws a Vega-Lite spec into `container`. All marks except text show their data in a tooltip. */
export async function drawSpec(container: HTMLElement, spec: TopLevelSpec): Promise<View> {
  const { config = {} } = spec;
  const mark = { ...config.mark, tooltip: { content: 'data' } as const };
  const pageSpec = { ...spec, config: { ...config, font, mark, text: { ...config.text, tooltip: null } } };
  const compiled = compile(pageSpec as TopLevelSpec, { logger: logger(ERROR_LEVEL) });
  const view = new View(parse(compiled.spec), { container, renderer: 'svg' });
  view.tooltip((handler, event, item, row) => tooltips.call(handler, event, item, tooltipOf(row)));
  return view.runAsync();
}

const LAYOUT_COLUMN = /_(start|end)$|^(from|to|row2?|colour|shape|order|isMinor)$/;

function tooltipOf(row: unknown): unknown {
  if (typeof row !== 'object' || row === null) return row;
  // the shade behind a bar, and error bars, have only their geometry
  if ('colour' in row && !('label' in row)) return null;
  const cells = Object.entries(row).filter(([name, value]) => value !== null && !LAYOUT_COLUMN.test(name));
  const round = (value: unknown) =>
    typeof value === 'number' && !Number.isInteger(value) ? Number(value.toPrecision(4)) : value;
  return Object.fromEntries(cells.map(([name, value]) => [name, round(value)]));
}
