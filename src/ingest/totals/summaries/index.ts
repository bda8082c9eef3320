import { readFileSync, statSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { UserError } from '../../../common/errors.js';
import { readText, textOfBytes } from '../../../common/read-text.js';
import { type Head, isBinary } from '../../logs/head.js';
import { RATE_TOLERANCE, type Total, type TotalsRun } from '../run.js';
import { etcd } from './etcd.js';
import { goYcsb } from './go-ycsb.js';
import { memtier } from './memtier.js';
import { pgbench } from './pgbench.js';
import type { Summary, SummaryTool } from './summary.js';
import { sysbench } from './sysbench.js';
import { ycsb } from './ycsb.js';

const TOOLS: readonly SummaryTool[] = [ycsb, goYcsb, memtier, pgbench, sysbench, etcd];

/** A summary may follow any amount of warnings, so the whole file is read. A larger one might not fit into a string. */
const MAX_BYTES = 200e6;

/** Empty for a file that cannot have a summary. */
function textOf(head: Head, extent: 'head' | 'whole'): string {
  const { path, isGzip, lines } = head;
  if (isBinary(head) || statSync(path).size > MAX_BYTES) return '';
  // warnings may quote bytes that are no text
  const whole = () => (isGzip ? readText(path) : textOfBytes(readFileSync(path)));
  return stripVTControlCharacters(extent === 'head' ? lines.join('\n') : whole())
    .replace(/\r*\n|\r/g, '\n')
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n');
}

/** Returns the name of the load tool that printed a file. With `whole`, the file must also be readable. */
export function summaryToolOf(head: Head, extent: 'head' | 'whole'): string | undefined {
  const text = textOf(head, extent);
  const tool = TOOLS.find(({ sign }) => sign.test(text));
  return tool && extent === 'whole' && isUnreadable(tool.read(text)) ? undefined : tool?.name;
}

const isUnreadable = (runs: readonly Summary[]): boolean =>
  runs.length > 0 && runs.every((run) => run.isUnreadable);

const unreadableTotals = (tool: string): string =>
  `has totals of ${tool} that cannot be read: expected them whole, and as ${tool} prints them`;

/** Completes a sentence that begins with the file's path. Undefined unless a file is an unreadable summary. */
export function unreadableSummaryReason(head: Head): string | undefined {
  const tool = summaryToolOf(head, 'head');
  return tool && !summaryToolOf(head, 'whole') ? unreadableTotals(tool) : undefined;
}

/** Returns the runs in the output of a load tool; none if the file is no such output. */
export function readSummaries(head: Head): TotalsRun[] {
  const text = textOf(head, 'whole');
  const tool = TOOLS.find(({ sign }) => sign.test(text));
  if (!tool) return [];
  return tool.read(text).map(({ totals, workers, options = {}, ...rest }, i) => {
    const { printedRate } = rest;
    if (rest.isUnreadable) throw new UserError(`${head.path}, run ${i + 1}, ${unreadableTotals(tool.name)}`);
    if (printedRate !== undefined) requireAgreement(totals, printedRate, `${head.path}: ${tool.name}`);
    const facts = Object.fromEntries(Object.entries(options).map(([name, value]) => [name, value ?? '']));
    return {
      tool: tool.name,
      totals,
      ...rest,
      settings: {
        ...(workers && { workers }),
        ...(facts['rate'] && { arrivals: 'open', offered_per_s: Number(facts['rate']) }),
        facts,
        knownSettings: Object.keys(facts),
      },
    };
  });
}

/** @throws UserError if the derived rates differ from the tool's own, and no note explains that */
function requireAgreement(totals: readonly Total[], printedRate: number, source: string): void {
  const derived = totals.reduce(
    (sum, total) => sum + (total.throughput_per_s ?? 0) + (total.failed_per_s ?? 0),
    0,
  );
  if (Math.abs(derived - printedRate) <= RATE_TOLERANCE * printedRate || totals.some(({ note }) => note))
    return;
  throw new UserError(
    `${source} printed ${Math.round(printedRate)} operations/s, but its counts add up to ${Math.round(derived)}. If several processes wrote this file, give each a file of its own. Otherwise copy the totals into a table`,
  );
}
