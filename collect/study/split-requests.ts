// The runs on one cluster share a load generator, so their requests arrive in one log.

import { createReadStream, createWriteStream, type WriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import type { Slice } from './interleave.js';

interface Destination {
  readonly path: string;
  readonly slices: readonly Slice[];
}

interface Output {
  readonly slices: readonly Slice[];
  readonly stream: WriteStream;
  pendingText: string;
}

/** Copies the header and the requests of its slices to each destination. Other requests are dropped. */
export async function splitRequestLog(path: string, destinations: readonly Destination[]): Promise<void> {
  const outputs = destinations.map(openOutput);
  const completions = outputs.map(({ stream }) => finished(stream));
  const outputByOperation = indexByOperation(outputs);

  for await (const lines of readLinesInChunks(path)) {
    for (const line of lines) {
      const isHeader = line.startsWith('operation,');
      if (isHeader) appendToAll(outputs, line);
      else append(outputByOperation[Number.parseInt(line, 10)], line);
    }
    for (const output of outputs) flush(output);
  }

  for (const { stream } of outputs) stream.end();
  await Promise.all(completions);
}

function openOutput({ path, slices }: Destination): Output {
  return { slices, stream: createWriteStream(path), pendingText: '' };
}

/** Returns the output for each operation number. Operations of slices that do not count have none. */
function indexByOperation(outputs: readonly Output[]): (Output | undefined)[] {
  const ranges = outputs.flatMap((output) =>
    output.slices.map(({ report }) => ({ output, first: report.first_operation, count: report.operations })),
  );
  ranges.sort((a, b) => a.first - b.first);
  const index: (Output | undefined)[] = [];
  for (const { output, first, count } of ranges) {
    while (index.length < first) index.push(undefined);
    while (index.length < first + count) index.push(output);
  }
  return index;
}

async function* readLinesInChunks(path: string): AsyncGenerator<string[]> {
  let partialLine = '';
  for await (const chunk of createReadStream(path, { encoding: 'utf8', highWaterMark: 2 ** 20 })) {
    const lines = (partialLine + chunk).split('\n');
    partialLine = lines.pop() ?? '';
    yield lines;
  }
}

function appendToAll(outputs: readonly Output[], line: string): void {
  for (const output of outputs) append(output, line);
}

function append(output: Output | undefined, line: string): void {
  if (output) output.pendingText += `${line}\n`;
}

function flush(output: Output): void {
  output.stream.write(output.pendingText);
  output.pendingText = '';
}
