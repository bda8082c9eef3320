/** The columns of a table, as JSON can hold them. Instants are nanoseconds as digits. */
export type Table = Record<string, (string | number | boolean | null)[]>;

export const pick = <T>(items: readonly T[], random: () => number): T =>
  items[Math.floor(random() * items.length)]!;

/** Half a minute before a midnight, in Unix nanoseconds. */
const START_NS = 1_797_811_170_000_000_000n;
const ROW_COUNTS = [0, 1, 2, 3, 5, 8, 8, 13, 13, 21, 21, 34, 60];

/** Makes unsorted rows with gaps and repeated values. Many instants lie on a full second, or a nanosecond beside it. */
export function randomTable(random: () => number): Table {
  const length = pick(ROW_COUNTS, random);
  const integer = (from: number, to: number) => from + Math.floor(random() * (to - from + 1));
  const full = <T>(value: (row: number) => T) => Array.from({ length }, (_, row) => value(row));
  const withGaps = <T>(value: (row: number) => T) => {
    const share = pick([0, 0.1, 0.1, 0.3, 0.3, 0.8], random);
    return full((row) => (random() < share ? null : value(row)));
  };
  const sent = full(
    () => START_NS + BigInt(integer(0, 60) * 1e9 + pick([0, 0, -1, 1, integer(0, 1e9)], random)),
  );
  return {
    node: withGaps(() => pick(['leader', 'follower', 'Spare 2', 'a-b'], random)),
    fault: full(() => pick(['pause', 'crash', 'disk-full'], random)),
    ok: full(() => random() < 0.6),
    workers: full(() => pick([-2, 0, 1, 2, 9, 10], random)),
    level: withGaps(() => pick([-1, 0.5, 1, 2], random)),
    ms: withGaps(() => integer(-9, 20) / 2),
    score: full(() => integer(-4000, 4000) / 8),
    latency_ns: withGaps(() => integer(1, 999) * 10 ** integer(0, 8)),
    sent_ns: sent.map(String),
    done_ns: withGaps((row) => String(sent[row]! + BigInt(integer(0, 999) * 10 ** integer(0, 7)))),
    when: full(() => String(START_NS + BigInt(integer(0, 120) * 5e8))),
  };
}

/** What each `$name` in a call can stand for. Within one call, it always stands for the same. */
export const ARGUMENTS: Readonly<Record<string, readonly unknown[]>> = {
  column: ['node', 'fault', 'ok', 'workers', 'level', 'ms', 'latency_ns', 'sent_ns', 'done_ns', 'when'],
  number: ['workers', 'level', 'ms', 'score', 'latency_ns'],
  small: ['workers', 'level', 'ms'],
  measure: ['ms', 'score', 'latency_ns'],
  instant: ['sent_ns', 'done_ns', 'when'],
  text: ['node', 'fault'],
  key: ['node', 'fault', 'ok', 'workers', 'level'],
  index: ['node', 'ok', 'workers', 'level'],
  keys: [['node'], ['level'], ['ok'], ['when'], ['done_ns'], ['fault', 'node'], ['workers', 'level', 'ok']],
  value: [-2, -0.5, 0, 1, 2, 2.5, 100_000],
  word: ['leader', 'pause', 'a', 'e'],
  time: ['2026-12-21', '2026-12-20 23:59:45', '2026-12-21T00:00:10.5'],
  count: [1, 2, 3, 5, 20],
  step: [-2, -1, 1, 1, 2, 7],
  digits: [0, 1, 2],
  fraction: [0, 0.25, 0.5, 0.9, 0.999, 1],
  flag: [true, false],
  axis: [0, 1],
  span: ['500ms', '1s', '7s', '11s', '1min', '7min', '5h', '1D'],
  statistic: ['count', 'sum', 'mean', 'median', 'min', 'max', 'std', 'var', 'p90'],
};
