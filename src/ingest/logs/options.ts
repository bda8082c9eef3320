import { UserError, unknownName } from '../../common/errors.js';
import { isTimeZone } from '../time-zone.js';
import { measureIn, TOTALS_ROLES } from '../totals/headings.js';
import { type Role, TEXT_ROLES, TIME_ROLES, UNIT_NS, type Unit, type Values } from './layout.js';

/** What a user tells about the layout of logs. */
export interface LogOptions {
  /**
   * Which column holds what, such as `start=ts:ms,latency=dur:us,outcome=status,kind=op`. The roles are due, start, end, latency, outcome,
   * error, kind, client, run, key, value and final. The units are s, ms, us and ns. The columns of a table without a header are 1, 2 and so on, and `none` says
   * that no column has a role. A table of totals has roles such as throughput, mean, p50, p99, workers and fault.
   * A time series has time, and one of throughput, count and cumulative.
   */
  columns?: string;
  /** What the values of the outcome and the kind mean, such as `ok=done+cached,fail=rejected,read=lookup,write=store`. For totals, `baseline=lan` names the runs without a fault. */
  values?: string;
  /** Whether a log is one run despite pauses or repeated rows, and the logs in a folder together too. Default: false. */
  oneRun?: boolean;
  /** Makes several runs of a log: at each repeated header, and where no request is under way for so many seconds. True is 60 s. */
  split?: boolean | number;
  /** The zone of times that have none, such as `Europe/Berlin` or `UTC`. */
  timeZone?: string;
}

export type ToldColumns = Partial<Record<Role | 'lag' | 'retries', { name: string; unit?: Unit }>>;

export interface Told extends Pick<LogOptions, 'split' | 'timeZone'> {
  columns: ToldColumns;
  /** The columns whose roles only a table of totals or a time series has. */
  totalsColumns?: Record<string, { name: string; unit?: Unit }>;
  values: Values;
  /** The name of the fault whose level is in a column. */
  fault?: string;
  /** The stated length of each run, in seconds. */
  duration?: number;
  /** The stated time of the fault, as the user gave it. */
  injectAt?: unknown;
  /** As in `Layout`. */
  isCaptured?: boolean;
  /** Whether the final reads are made elsewhere, so that the keys of a table count without a column `final`. */
  isVerified?: boolean;
}

const SERIES_ROLES = ['time', 'cumulative', 'read_cumulative', 'write_cumulative', 'p95', 'max'];
const FAILURE_ROLES = ['attempted', 'failed_percent', 'failed_fraction', 'cumulative_errors'];

export function parseLogOptions({
  columns = '',
  values = '',
  oneRun,
  split,
  timeZone,
  fault,
  injectAt,
  duration,
}: LogOptions & Pick<Told, 'fault' | 'injectAt' | 'duration'>): Told {
  if (oneRun && split) throw new UserError('--one-run and --split contradict each other: give one of them');
  if (timeZone !== undefined && !isTimeZone(timeZone))
    throw new UserError(`--time-zone: expected a name such as Europe/Berlin or UTC, received "${timeZone}"`);
  const roles = [...TIME_ROLES, ...TEXT_ROLES, 'lag', 'retries'];
  const toldColumns = pairsIn(
    '--columns',
    columns,
    [
      ...roles,
      ...TOTALS_ROLES,
      ...SERIES_ROLES,
      ...FAILURE_ROLES.flatMap((role) => [role, `read_${role}`, `write_${role}`]),
    ],
    'start=ts:ms',
  ).map(([role, text]) => {
    const isTime =
      (TIME_ROLES as readonly string[]).includes(role) ||
      SERIES_ROLES.includes(role) ||
      measureIn(role) !== undefined;
    const [, name = text, unit] = (isTime && /^(.+):\s*([^:]*)$/.exec(text)) || [];
    const plainUnit = unit?.toLowerCase().replace(/[µμ]/, 'u');
    if (plainUnit !== undefined && !Object.hasOwn(UNIT_NS, plainUnit))
      throw new UserError(
        `--columns: ${role}=${text}: expected the unit s, ms, us or ns, received "${unit}"`,
      );
    return [role, { name: name.trim(), unit: plainUnit as Unit | undefined }] as const;
  });
  const ofTotals = toldColumns.filter(([role]) => !roles.includes(role));
  const toldValues = pairsIn(
    '--values',
    values,
    ['ok', 'fail', 'read', 'write', 'baseline'],
    'ok=done+cached',
  ).map(([meaning, text]) => [meaning, text.split('+').map((value) => value.trim().toLowerCase())]);
  return {
    columns: Object.fromEntries(toldColumns.filter(([role]) => roles.includes(role))),
    ...(ofTotals.length > 0 && { totalsColumns: Object.fromEntries(ofTotals) }),
    values: Object.fromEntries(toldValues),
    split,
    timeZone,
    ...(fault && { fault }),
    ...(duration && { duration }),
    ...(injectAt !== undefined && { injectAt }),
  };
}

function pairsIn(option: string, text: string, keys: readonly string[], example: string): [string, string][] {
  const pairs = new Map<string, string>();
  for (const pair of text.split(',').filter((one) => one.trim())) {
    const [, key, value] = /^\s*(\w+)\s*=\s*(\S.*?)\s*$/.exec(pair) ?? [];
    if (!key || !value)
      throw new UserError(`${option}: expected pairs such as ${example}, between commas, received "${pair}"`);
    if (!keys.includes(key)) throw unknownName(`word in ${option}`, key, keys);
    if (pairs.has(key)) throw new UserError(`${option}: ${key} is given twice: expected it once`);
    pairs.set(key, value);
  }
  return [...pairs];
}
