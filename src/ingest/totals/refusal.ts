// Says why a file has neither requests nor totals, and what to do.

import { UserError } from '../../common/errors.js';
import { AmbiguousColumns, type ColumnReading, optionName } from '../ambiguous-columns.js';
import { unitIn } from '../logs/column-names.js';
import { type Head, readHead } from '../logs/head.js';
import type { Refusal } from '../logs/layout.js';
import type { Told } from '../logs/options.js';
import { isListOfNumbers } from '../series/syntax.js';
import { countsRequests, descriptionIn, isStatisticOrTime, measureIn } from './headings.js';
import { mayHaveRequests, widestTable } from './recognise.js';
import { readSummaries } from './summaries/index.js';

export const EXAMPLE_TABLE = `Save the totals as a CSV file with a row for each run, like this:
  fault,role,threads,ops_per_sec,avg_latency_ms
  none,,8,4400,1.8
  crash,leader,8,2300,3.4`;

const MAX_SUGGESTIONS = 6;

/** @param refusal why it is no log of requests */
export function unreadableFile(path: string, { refusal, isOfTool }: Refusal, told: Told): UserError {
  const head = readHead(path);
  const [summary] = readSummaries(head);
  if (summary) return missingTotals(head, summary.tool);
  if (refusal.includes('only totals'))
    return new UserError(`${path} ${refusal}\n${EXAMPLE_TABLE.replace('Save', 'Or save')}`);
  if (isListOfNumbers(head.lines)) return missingClock(path);
  const asLog = new UserError(`${path} ${refusal}`);
  if (isOfTool || !/--columns|JSON|no log of requests/.test(refusal)) return asLog;
  const isProse = head.lines.slice(0, 3).some((line) => /\p{L}: /u.test(line) && !/[,;\t]/.test(line));
  if (refusal.startsWith('has no header') && !isProse)
    return new UserError(
      `${asLog.message}\nIf each row is a run: --columns workers=1,throughput=2,mean=3:ms\nIf the rows are a time series: --columns time=1,throughput=2`,
    );
  const table = widestTable(head, told);
  if (table && mayHaveRequests(table, told)) return asLog;
  const numeric = (table?.columns ?? []).filter(
    ({ name, examples }) =>
      examples.length > 0 &&
      examples.every((value) => /^[\d.,e+]+$/.test(value)) &&
      !descriptionIn(name) &&
      !isStatisticOrTime(name),
  );
  if (numeric.length === 0)
    return new UserError(`${path} is no log of requests, and no table of runs. ${EXAMPLE_TABLE}`);
  const names = numeric.map(({ name }) => name);
  return new AmbiguousColumns(
    `${path}: no heading names a throughput or a latency. These columns have numbers: ${names.join(', ')}.\nIn --columns, a latency is mean=COLUMN:ms, and single requests have start=COLUMN:s,latency=COLUMN:ms.\n${EXAMPLE_TABLE.replace('Save', 'If the columns are systems or loads, save')}`,
    readingsOf(names).slice(0, MAX_SUGGESTIONS),
  );
}

function readingsOf(names: readonly string[]): ColumnReading[] {
  const duration = names.find((name) => measureIn(name)?.name === 'seconds');
  const counts = duration ? names.filter(countsRequests) : [];
  const others = names.filter((name) => !counts.includes(name) && (name !== duration || counts.length === 0));
  return [
    ...counts.map((name) => ({
      when: `If ${name} is the number of requests that succeeded in ${duration}`,
      pairs: [`count=${optionName(name)}`],
    })),
    ...others.map((name) =>
      unitIn(name) && unitIn(name) !== 's'
        ? { when: `If ${name} is the mean latency of a run`, pairs: [`mean=${optionName(name)}`] }
        : { when: `If ${name} is the throughput of a run`, pairs: [`throughput=${optionName(name)}`] },
    ),
  ];
}

function missingTotals({ path, lines }: Head, tool: string | undefined): UserError {
  const problem = `${path} is the output of ${tool}, but ends before its totals: save all that it prints, or repeat the run`;
  const hasCsvReport = tool === 'sysbench' && lines.some((line) => /^\d+,\d+,[\d.]+,/.test(line));
  if (!hasCsvReport) return new UserError(problem);
  return new AmbiguousColumns(problem, [
    { when: 'To read its CSV rows as a time series', pairs: ['time=1', 'throughput=3'] },
  ]);
}

function missingClock(path: string): AmbiguousColumns {
  return new AmbiguousColumns(
    `${path} has one number on each line, but no times. Replace 1s below if the lines have another step, such as 100ms`,
    [
      { when: 'If they are requests per second', pairs: ['throughput=1', 'seconds=1s'] },
      { when: 'If they are the requests in each interval', pairs: ['count=1', 'seconds=1s'] },
    ],
  );
}
