import type { View } from 'vega';
import type { Config } from 'vega-lite';
import { UserError } from '../../common/errors.js';
import { readInput } from '../../common/inputs.js';
import { type Fonts, registerFonts } from './fonts.js';
import type { Spec } from './spec.js';
import { vanishedWarning } from './vanished.js';

interface Scale {
  (value: unknown): unknown;
  domain(): unknown[];
}

export async function compileView(spec: Spec, config: Config, fonts?: Fonts) {
  const vega = await loadVega(fonts);
  // some figures use random numbers, such as for a bootstrapped interval. A fixed seed makes them reproducible
  vega.setRandom(vega.randomLCG(2022));
  const { logger, log, loadFailure } = createLogger(vega);
  const compiled = withShortErrors(() => vega.compile(spec, { config, logger }).spec);
  const loader = Object.assign(vega.loader(), { file: async (path: string) => readInput(path) });
  const parsed = vega.parse(compiled, undefined, { ast: false });
  const view = new vega.View(parsed, { renderer: 'none', logger, loader });
  view.finalize(); // stops the timers and listeners of an interactive spec. The view can still be resized and drawn
  await Promise.race([view.runAsync(), loadFailure]);
  const { width, signals = [], scales = [] } = compiled;
  const domains = scales.map(({ name }) => (view.scale(name) as Scale).domain());
  if (log.hasEmptyLayer && domains.flat().every((end) => end === 0 || Number.isNaN(end)))
    throw new Error('there is nothing to draw: no row has a value for each of the axes');
  const ordinalScales = scales.filter(({ type }) => type === 'ordinal').map(({ name }) => name);
  const widths = signals.map(({ name }) => name).filter((name) => /childWidth$|_width$/.test(name));
  return {
    view,
    widthSignals: typeof width === 'number' ? ['width'] : widths,
    fullConfig: vega.mergeConfig<Config>(config, spec.config ?? {}),
    warnings: [vanishedWarning(view), sameStyleWarning(view, ordinalScales), ...log.warnings],
  };
}

/** Runs `work`. If it throws `Invalid specification`, removes the spec from the message, where it would appear with all of its data. */
function withShortErrors<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    const { message } = error as Error;
    (error as Error).message = message.replace(/(Invalid specification) \{.*\}\. /s, '$1. ');
    throw error;
  }
}

/** Returns a warning if several values have the same colour, shape and dashes. */
function sameStyleWarning(view: View, scaleNames: readonly string[]): string | undefined {
  const scalesLike = (pattern: RegExp) =>
    scaleNames.filter((name) => pattern.test(name)).map((name) => view.scale(name) as Scale);
  const scales = scalesLike(/(color|shape|Dash)$/);
  for (const colour of scalesLike(/color$/)) {
    const values = colour.domain();
    const related = scales.filter((scale) => scale.domain().join('\n') === values.join('\n'));
    const styleCount = new Set(values.map((value) => related.map((scale) => scale(value)).join())).size;
    if (styleCount < values.length)
      return `${values.length} values have only ${styleCount} different colours, shapes or dashes, so some look alike: show fewer values, or put them on an axis`;
  }
  return undefined;
}

/** Returns the width of a view in px, with axes, legends and padding. Reading the width from an SVG would take longer. */
export function viewWidth(view: View): number {
  const { left = 0, right = 0 } = view.padding() as { left?: number; right?: number };
  return (view as unknown as { _viewWidth: number })._viewWidth + left + right;
}

type Vega = typeof import('../../common/bundled/vega.js');

export async function loadVega(fonts?: Fonts): Promise<Vega> {
  await registerFonts(fonts);
  return import('../../common/bundled/vega.js');
}

/** Vega's warnings about interaction with a mouse pointer. They are ignored, because a picture is not interactive. */
const POINTER_WARNINGS =
  /^(Can not resolve event source|Cannot project a selection|The "nearest" transform|Selection not supported|(Scale|Legend) bindings)/;

/** Returns a logger that throws Vega's errors and collects its warnings in `log`. `loadFailure` rejects if a data file is unreadable. */
function createLogger({ logger, Warn }: Vega) {
  const log = { warnings: new Set<string>(), hasEmptyLayer: false };
  let fail = (_message: string) => {};
  const loadFailure = new Promise<never>((_, reject) => {
    fail = (message) => reject(new UserError(message));
  });
  const onMessage = (method: string, _level: string, args: readonly unknown[]) => {
    const [first, url, reason] = args;
    // rejects instead of throwing, because an exception here would make Vega wait for the file forever
    if (first === 'Loading failed' || first === 'Data ingestion failed')
      return fail(`cannot read the data at ${url}\n${reason}\nA relative path begins at ${process.cwd()}`);
    // Vega can catch an error that this logger threw, and log it again
    if (first instanceof Error) throw first;
    const message = args.map(String).join(' ');
    // an empty layer is no cause for a warning: a box plot without outliers has one
    if (message.startsWith('Infinite extent')) log.hasEmptyLayer = true;
    else if (POINTER_WARNINGS.test(message)) return;
    else if (method === 'error') throw new Error(message);
    else log.warnings.add(`Vega warns: ${message}`);
  };
  return { log, loadFailure, logger: logger(Warn, undefined, onMessage) };
}
