import { findColumn, findVagueTime, unitIn } from '../column-names.js';
import { clockOf, TIME_OF_DAY } from '../dates.js';
import { type Reader, type Tool, unitOfUnixTime, WHOLE_LINES } from './tool.js';

const TIME = String.raw`(?:\d{4}-\d\d-\d\d[T ])?\d\d?:\d\d:\d\d(?:[.,]\d+)?(?: ?(?:Z|UTC|[-+]\d\d:?\d\d))?|\d+(?:\.\d+)?`;
const BETWEEN = String.raw`["\]]?[ \t,;|:>=-]+"?(?:(?:HTTP|[Ss]tatus)[ :=]+)?`;
/** A time, and then an HTTP status or a word. */
const LINE = String.raw`^["\[]?(${TIME})${BETWEEN}(\d{3}|[A-Za-z][A-Za-z _-]*?)"?\s*$`;
const STATUS = /^([0-5]\d\d|ok|up|down|fail(ed)?|error|success|true|false|timeout)$/i;

const readLog: Reader = ({ lines }, { columns, values, timeZone }) => {
  if (Object.keys(columns).length > 0) return undefined;
  const names = lines[0]!.replaceAll('"', '').split(/[\t,;|]| (?!\()/);
  const isTime = findVagueTime(names) === 0 || findColumn(names, 'start') === 0;
  const titleLines = Number(names.length === 2 && isTime && findColumn(names, 'outcome') === 1);
  const [, time, status = ''] = new RegExp(LINE).exec(lines[titleLines] ?? '') ?? [];
  if (!time || !(STATUS.test(status) || values.ok)) return undefined;
  const unit = time.includes(':')
    ? 'iso'
    : (unitOfUnixTime(time) ?? (titleLines ? unitIn(names[0]!) : undefined));
  if (!unit) return undefined;
  const part = (group: number) => `nullif(regexp_extract(c0, '${LINE}', ${group}), '')`;
  return {
    tool: 'a probe',
    source: WHOLE_LINES,
    titleLines,
    isRequest: `trim(c0) <> ''`,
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
