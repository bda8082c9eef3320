import { unreadableSummaryReason } from '../../totals/summaries/index.js';
import { type Head, isBinary } from '../head.js';

const ONLY_TOTALS = 'which has only totals, and no single requests';
const OTHER_TOOL = 'Make the load with a tool that logs each request';

/** Files that people take for logs of requests: how each is recognised, what it is, and what to do. */
const KNOWN: readonly (readonly [RegExp, string])[] = [
  [
    /^\d{9,10}( \d+){5,}$/m,
    `is a log of pgbench with --aggregate-interval, ${ONLY_TOTALS}. Run pgbench with --log alone, or read it as a time series with --columns start=1,count=2`,
  ],
  [
    /http_req_duration\.{3,}|█ TOTAL RESULTS|"root_group"\s*:/,
    `is the summary of k6, ${ONLY_TOTALS}. Run k6 with --out json=FILE`,
  ],
  [
    /^Requests +\[total, rate|^\{"latencies":\{/m,
    `is a report of vegeta, ${ONLY_TOTALS}. Convert the output of the attack instead: vegeta encode --to csv results.bin > results.csv`,
  ],
  [
    /^.{0,12}Result.{0,24}Attack.{0,12}Seq/s,
    'is the binary output of vegeta (gob). Convert it: vegeta encode --to csv results.bin > results.csv',
  ],
  [
    /^Response time histogram:/m,
    `is the summary of hey or oha, ${ONLY_TOTALS}. Run hey with -o csv, or oha with --output-format csv`,
  ],
  [
    /Detailed Percentile spectrum|^ +Thread Stats +Avg/m,
    `is the output of wrk or wrk2, ${ONLY_TOTALS}. ${OTHER_TOOL}, such as vegeta or k6`,
  ],
  [
    /^(Type,Name,Request Count|Method,Name,Error,Occurrences|Count,Message,Traceback)/,
    `is a file of Locust, ${ONLY_TOTALS}. In a listener of events.request, write a CSV file with the columns start_s,latency_ms,error from start_time, response_time and exception`,
  ],
  [
    /^#\[Histogram log format|Interval_Compressed_Histogram/m,
    `is an interval log of HdrHistogram, ${ONLY_TOTALS}. Record a row for each request instead, with the columns sent_s,latency_ms,outcome`,
  ],
  [
    /^\{\s*"ClientId":\s*\d+,\s*"Input":/,
    'is from a report of etcd’s robustness tests, which is not read: etcd’s own validation judges it. For its latencies, write Call and Return as the columns start_ns,end_ns of a CSV file',
  ],
];

export function knownOutputReason(head: Head): string | undefined {
  const text = head.lines.join('\n');
  return KNOWN.find(([pattern]) => pattern.test(text))?.[1] ?? unreadableSummaryReason(head);
}

export function binaryFileReason(head: Head): string | undefined {
  if (/^(504b0304|d0cf11e0)/.test(head.bytes.toString('hex', 0, 4)))
    return 'is a workbook or an archive. Save the sheet of a workbook as “CSV UTF-8”, or unpack the archive';
  if (isBinary(head))
    return 'is not text. If it is an archive, unpack it first. If it is a table, save it as “CSV UTF-8”';
  return undefined;
}
