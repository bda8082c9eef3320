import { clockOf, TIME_OF_DAY, unitOfUnixTime } from '../dates.js';
import { PROBE_STATUS } from '../meanings.js';
import { type Reader, type Tool, WHOLE_LINES } from './tool.js';

const TIME = String.raw`(?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d\d?:\d\d:\d\d(?:[.,]\d+)?(?: ?(?:Z|UTC|[-+]\d\d:?\d\d))?|\d+(?:\.\d+)?`;
const BETWEEN = String.raw`["\]]?[ \t,;|:>=-]+"?(?:(?:HTTP|[Ss]tatus)[ :=]+)?`;
/** A time, and then an HTTP status or a word. */
const LINE = String.raw`^["\[]?(${TIME})${BETWEEN}(\d{3}|[A-Za-z][A-Za-z _-]*?)"?\s*$`;

/** Reads lines without a header. With one, the log is a plain table. */
const readLog: Reader = ({ lines }, { columns, values, timeZone }) => {
  if (Object.keys(columns).length > 0) return undefined;
  const [, time, status = ''] = new RegExp(LINE).exec(lines[0]!) ?? [];
  if (!time || !(PROBE_STATUS.test(status) || values.ok)) return undefined;
  const unit = time.includes(':') ? 'iso' : unitOfUnixTime(time);
  if (!unit) return undefined;
  const part = (group: number) => `nullif(regexp_extract(c0, '${LINE}', ${group}), '')`;
  return {
    tool: 'a probe',
    source: WHOLE_LINES,
    isRequest: `trim(c0, ' ,;\t') <> ''`,
    fields: {
      start: {
        label: 'time',
        // a line that is no probe is shown whole
        sql: `coalesce(${part(1)}, c0)`,
        unit,
        isLarge: unitOfUnixTime(time) !== undefined,
        isTimeOfDay: TIME_OF_DAY.test(time),
      },
      outcome: { label: 'status', sql: part(2) },
    },
    values,
    wholeLine: new RegExp(LINE),
    ...clockOf(time, timeZone),
    notes: [],
  };
};

export const probe: Tool = {
  name: 'a probe',
  runWith:
    'a loop that prints a time and a status: `echo $(date +%s.%N) $(curl -so /dev/null -m 1 -w %{http_code} URL)`',
  mind: 'It has no latencies, so they are stored as 0, and the run has the flag `no_latency`',
  readers: [readLog],
};
