import { UserError } from '../../common/errors.js';
import { writeFileWhole } from '../../common/files.js';
import { parseLenientJson } from '../../common/parse-json.js';
import { readText } from '../../common/read-text.js';

/** A notebook file (nbformat 4). Fields that are not declared here are preserved. */
export interface Notebook {
  cells: Cell[];
  metadata: Record<string, unknown>;
  nbformat: number;
  nbformat_minor: number;
}

export interface Cell {
  cell_type: 'code' | 'markdown' | 'raw';
  source: string | string[];
  outputs?: Output[];
  metadata: Record<string, unknown>;
}

export type Output =
  | { output_type: 'stream'; name: 'stdout' | 'stderr'; text: string | string[] }
  | { output_type: 'display_data'; data: Record<string, unknown>; metadata: object };

export function readNotebook(path: string): Notebook {
  const text = readText(path);
  try {
    const notebook = parseLenientJson(text) as Notebook;
    if (notebook.nbformat !== 4 || !Array.isArray(notebook.cells))
      throw new Error('expected "nbformat": 4 and a list of cells, as Jupyter saves them');
    return notebook;
  } catch (cause) {
    throw new UserError(`${path} cannot be read as a notebook: ${(cause as Error).message}`, { cause });
  }
}

/** Writes a notebook exactly as Jupyter does, so that saving it there changes nothing. */
export async function writeNotebook(path: string, notebook: Notebook): Promise<void> {
  await writeFileWhole(path, `${JSON.stringify(notebook, sortKeys, 1)}\n`);
}

export function sourceOf(cell: Cell): string {
  return typeof cell.source === 'string' ? cell.source : cell.source.join('');
}

/** Gives the code cells these outputs, in order. Removes the execution times that editors add to cells, because they change every time. */
export function withOutputs(notebook: Notebook, outputs: readonly Output[][]): Notebook {
  let count = 0;
  const cells = notebook.cells.map((cell) => {
    if (cell.cell_type !== 'code') return cell;
    const cellOutputs = outputs[count++] ?? [];
    const { execution: _, ExecuteTime: __, ...metadata } = { ...cell.metadata };
    return { ...cell, execution_count: count, metadata, outputs: cellOutputs.map(splitOutput) };
  });
  return { ...notebook, cells };
}

/** Joins consecutive outputs of the same stream, because a text may arrive in any number of chunks. */
export function mergeStreams(outputs: readonly Output[]): Output[] {
  const result: Output[] = [];
  for (const one of outputs) {
    const last = result.at(-1);
    if (one.output_type === 'stream' && last?.output_type === 'stream' && last.name === one.name)
      last.text = `${last.text}${one.text}`;
    else result.push({ ...one });
  }
  return result;
}

/** Splits texts into lists of lines, as Jupyter stores them. A PNG stays whole. */
function splitOutput(output: Output): Output {
  if (output.output_type === 'stream') return { ...output, text: splitLines(output.text as string) };
  const data = Object.entries(output.data).map(([type, value]) => [
    type,
    typeof value === 'string' && type !== 'image/png' ? splitLines(value) : value,
  ]);
  return { ...output, data: Object.fromEntries(data) };
}

function splitLines(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+/g) ?? [];
}

function sortKeys(_: string, value: unknown): unknown {
  if (Array.isArray(value) || Object(value) !== value) return value;
  return Object.fromEntries(Object.entries(value as object).sort(([a], [b]) => (a < b ? -1 : 1)));
}
