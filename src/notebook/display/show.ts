import { setImmediate } from 'node:timers/promises';
import { escapeHtml } from '../../common/html.js';
import type { Dataset } from '../../dataset/open.js';
import { svgSize } from '../../figures/render/svg.js';
import { widthInPx } from '../../figures/render/width.js';
import { number } from '../../format/phrases.js';
import { isMissing } from '../../frames/values.js';
import type { TableLike } from '../data/rows.js';
import { interactiveSpec, VEGA_TYPE } from '../interactive/output.js';
import { datasetBundle, isDataset } from './dataset.js';
import { currentDisplay, type Display, type MimeBundle } from './display.js';
import type { AnyDrawing } from './drawing.js';
import { runningSaves } from './save.js';
import { formatValue, tableBundle } from './table.js';

/** Pictures are made for print, with letters of 9 px. The text of Jupyter has 14 px, and its tables have 12 px. */
const ZOOM = 1.5;

/** An interactive plot is enlarged less, because it does not shrink to fit its cell. */
const INTERACTIVE_ZOOM = 1.25;

/** The width of an output in a window of 1,250 px, with the file browser open. */
const CELL_PX = 740;

/**
 * Displays a figure, a plot, a dataset or a table below the cell. A table may be the rows of a query, or a danfojs DataFrame or Series. Only its first
 * 50 rows are shown. A picture is enlarged by half, to match the text. If the dataset lacks the data for a figure, a sentence says what is
 * missing.
 *
 * The cell waits for the output, even without `await`.
 */
export function show(content: Showable | Promise<Showable>): Promise<void> {
  const previous = pendingOutputs.at(-1);
  const work = async () => {
    const display = currentDisplay();
    const value = await content;
    // Pause briefly: if the caller awaits this output, `isAwaited` becomes true only in a later microtask
    if (previous) await Promise.race([previous.settled, setImmediate()]);
    // Waiting for the previous output keeps the outputs in the order of the calls. An awaited output skips the wait, to avoid a deadlock.
    // For example, in `show(f())`, the outer `show` waits for `f`. If `f` later runs `await show(rows)`, the outer `show` is the previous
    // output, so each `show` would wait for the other.
    if (previous && !promise.isAwaited) await previous.settled;
    if (isDrawing(value)) await showDrawing(value, display);
    else display(isDataset(value) ? await datasetBundle(value) : tableBundle(value));
  };
  const promise: OutputPromise = new OutputPromise((resolve, reject) => work().then(resolve, reject));
  pendingOutputs.push(promise);
  return promise;
}

export type Showable = AnyDrawing | TableLike | Dataset;

export function isDrawing(value: unknown): value is AnyDrawing {
  const drawing = Object(value);
  return 'title' in drawing && ('svg' in drawing || 'missing' in drawing);
}

/**
 * Displays a sentence in Markdown. Numbers in it are rounded. Other values are escaped, so that they appear as they are.
 *
 * @example say`Reads are fastest with ${best.workers} workers: ${best.reads_per_s} per second.`
 */
export function say(parts: TemplateStringsArray, ...values: readonly unknown[]): void {
  const display = currentDisplay();
  const sentence = sentenceBundle(parts, values);
  // To keep the order of the calls, the sentence waits for earlier outputs. It ignores those that are awaited, to avoid a deadlock
  const previous = pendingOutputs.findLast(({ isAwaited }) => !isAwaited);
  if (!previous) display(sentence);
  else pendingOutputs.push(new OutputPromise((done) => done(previous.settled.then(() => display(sentence)))));
}

/** Returns a sentence as Markdown, and also as plain text, because the classic Jupyter shows Markdown only in trusted notebooks. */
function sentenceBundle(parts: readonly string[], values: readonly unknown[]): MimeBundle {
  const fillIn = (texts: readonly string[]) => String.raw({ raw: parts }, ...texts);
  const texts = values.map(formatValue);
  return { 'text/markdown': fillIn(texts.map(escapeMarkdown)), 'text/plain': fillIn(texts) };
}

function escapeMarkdown(text: string): string {
  return escapeHtml(text.replace(/[\\`*_{}[\]()#+!|~$]/g, '\\$&'));
}

async function showDrawing(drawing: AnyDrawing, display: Display): Promise<void> {
  if ('missing' in drawing) {
    const text = `${drawing.title}: left out, since this dataset has ${drawing.missing}.`;
    display({ 'text/markdown': `*${escapeMarkdown(text)}*`, 'text/plain': text });
    return;
  }
  const { title, caption, svg, spec, png, interaction } = drawing;
  const [width, height] = svgSize(svg);
  // a drawing that is wider than a page is enlarged less
  const zoom = Math.max(1, ZOOM * Math.min(1, widthInPx('full') / width));
  const interactiveZoom = Math.max(1, Math.min(INTERACTIVE_ZOOM, CELL_PX / width));
  const interactive = interaction && (await interactiveSpec(spec, interaction, interactiveZoom));
  display(
    {
      'image/png': Buffer.from(await png(2)).toString('base64'),
      ...(interactive && { [VEGA_TYPE]: interactive }),
      'text/plain': [title, caption].filter(Boolean).join('\n'),
    },
    {
      'image/png': { width: Math.round(zoom * width), height: Math.round(zoom * height) },
      ...(interactive && {
        [VEGA_TYPE]: { embed_options: { renderer: 'svg', actions: interaction === 'own' } },
      }),
    },
  );
  if (caption) display(sentenceBundle(['', ''], [caption]));
}

/** The outputs that the running cell has started. It must wait for them, or they would appear below a later cell, or not at all. */
const pendingOutputs: OutputPromise[] = [];

/** The promise that `show` returns. It records whether the cell awaits it. */
export class OutputPromise extends Promise<void> {
  /** If true, the cell awaits this output, and receives its error. Otherwise `waitForOutputs` throws the error. */
  isAwaited = false;

  /** Resolves when the output has succeeded or failed, so a failure is no unhandled rejection. Awaiting it does not set `isAwaited`. */
  readonly settled = super.then(null, () => {});

  // makes `then` and `catch` return ordinary promises
  static override readonly [Symbol.species] = Promise;

  // biome-ignore lint/suspicious/noThenProperty: `await` calls `then`, which reveals that the cell awaits the output
  override then: Promise<void>['then'] = (onFulfilled, onRejected) => {
    this.isAwaited = true;
    return super.then(onFulfilled, onRejected);
  };
}

/** After Interrupt, outputs may wait for code that never continues. */
export function forgetOutputs(): void {
  pendingOutputs.length = 0;
  runningSaves.clear();
}

/** Waits for all outputs and saved files. @throws the first error of an output that the cell did not await */
export async function waitForOutputs(): Promise<void> {
  await Promise.allSettled(runningSaves);
  const unawaited: OutputPromise[] = [];
  for (let next = pendingOutputs.shift(); next; next = pendingOutputs.shift()) {
    if (!next.isAwaited) unawaited.push(next);
    await next.settled;
  }
  for (const output of unawaited) await output;
}

/** Formats the range of these values, such as `3.97 to 16.4 s`, or `3.97 s` if both ends are the same after rounding. */
export function span(values: readonly number[], unit = ''): string {
  // drops missing values: in the rows of a query they are null, which Math.min would treat as 0
  const present = values.filter((value) => !isMissing(value));
  if (present.length === 0) return '–';
  const [min, max] = [Math.min, Math.max].map((pick) => number(present.reduce((a, b) => pick(a, b))));
  return `${min === max ? min : `${min} to ${max}`}${unit && ` ${unit}`}`;
}
