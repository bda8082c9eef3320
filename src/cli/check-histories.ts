import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { UserError } from '../common/errors.js';
import { writeFileWhole } from '../common/files.js';
import { indent, say } from '../common/say.js';
import { describeHistory, judgeHistory, witnessTable } from '../consistency/jepsen/judge-history.js';
import { type JepsenHistory, readJepsenHistory } from '../consistency/jepsen/read-history.js';
import { PARTIAL_WITNESS, type RunVerdict } from '../consistency/judge.js';
import { verdictLine } from '../consistency/show.js';
import type { Model } from '../vocabulary/models.js';
import { print } from './terminal.js';

export interface HistoryOptions {
  expect?: Model;
  /** The folder for the pictures of witnesses. Default: that of each history. */
  out?: string;
}

/** Prints the verdict on each Jepsen history, and returns whether any is invalid. A file that is refused does not stop the others. */
export async function checkHistories(paths: readonly string[], options: HistoryOptions): Promise<boolean> {
  const refusals: string[] = [];
  const pictures = new Set<string>();
  let isAnyInvalid = false;
  for (const path of paths) {
    let history: JepsenHistory;
    try {
      history = readJepsenHistory(requireFile(path));
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      refusals.push(error.message);
      continue;
    }
    const verdict = judgeHistory(history, options.expect);
    const details = [describeHistory(history), ...(verdict.reason === null ? [] : [verdict.reason])];
    const table = indent(witnessTable(history, verdict));
    print(`${verdictLine(path, verdict)}\n${indent(`${details.join('\n')}\n${table}`)}`);
    if (history.cutLine !== undefined)
      say(`note: ${path} is cut off at line ${history.cutLine}. Only the events before it were judged`);
    for (const note of history.notes) say(`note: ${path}: ${note}`);
    if (verdict.verdict !== 'invalid') continue;
    isAnyInvalid = true;
    await drawWitness(history, verdict, path, pictureStem(path, options.out, pictures));
  }
  if (refusals.length > 0) throw new UserError(refusals.join('\n'));
  return isAnyInvalid;
}

function requireFile(path: string): string {
  if (!statSync(path, { throwIfNoEntry: false })?.isDirectory()) return path;
  const history = join(path, 'history.edn');
  if (existsSync(history)) return history;
  throw new UserError(
    `${path} is a folder without a history.edn. To check a dataset: npm run check -- --data ${path}`,
  );
}

/** Returns a path without extension that is not yet in `taken`, and adds it. Jepsen gives all its histories the same name. */
function pictureStem(path: string, out: string | undefined, taken: Set<string>): string {
  const file = requireFile(path);
  const first = join(out ?? dirname(file), `${basename(file).replace(/(\.\w+)?(\.gz)?$/, '')}-witness`);
  let stem = first;
  for (let n = 2; taken.has(stem); n++) stem = `${first}-${n}`;
  taken.add(stem);
  return stem;
}

async function drawWitness(history: JepsenHistory, verdict: RunVerdict, path: string, stem: string) {
  const { historyWitnessSpec } = await import('../figures/parts/single-run/witness-bars.js');
  const { renderSpec } = await import('../figures/render/render.js');
  const { renderPictures } = await import('../figures/output/draw.js');
  const { hasTimes, numbering, numberOf, operations } = history;
  const bars = verdict.witness.map((one) => {
    const { call, end } = operations.find(({ row }) => row.operation === Number(one.operation))!;
    const [from, to] = [call, end ?? call].map((event) =>
      hasTimes ? Number(event.time) / 1e6 : numberOf(event),
    );
    const label = `${numbering} ${one.operation}, process ${one.client}`;
    return { ...one, label, from: from!, to: one.done_ns === null ? null : to! };
  });
  const extent = verdict.reason!.includes(PARTIAL_WITNESS) ? ' (only a part of the proof)' : '';
  const title = `${basename(path)}: ${verdict.reason!.split(/:\s|;/)[0]}${extent}`;
  const axis = hasTimes ? 'Time in ms' : `Order in the file, by ${numbering}`;
  const rendered = await renderSpec(historyWitnessSpec(bars, title, axis, !hasTimes), { width: 'full' });
  const pictures = await renderPictures(rendered, title);
  try {
    for (const [suffix, file] of Object.entries(pictures)) await writeFileWhole(`${stem}.${suffix}`, file);
    print(`  The witness is drawn in ${stem}.png, .svg and .pdf\n`);
  } catch (error) {
    say(`note: the witness was not drawn: ${(error as Error).message}. Name another folder with --out`);
  }
}
