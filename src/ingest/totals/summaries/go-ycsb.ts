import { ANY_REQUEST } from '../../../vocabulary/attempts.js';
import { eachPercentile } from '../../../vocabulary/percentiles.js';
import { kindNamed, NOT_MEASURED, RATE_TOLERANCE, scale, type Total } from '../run.js';
import { numberAt, numberOf, partsFrom, type Summary, type SummaryTool, sumByKind } from './summary.js';

/** The properties that change the load. The others have addresses, logins and the length of the run. */
const OPTIONS = /proportion$|^(requestdistribution|recordcount|fieldcount|fieldlength|batch\.size)$/;

/** go-ycsb times an operation from its first answer. If that came late, its own rate leaves out the wait. */
const MAX_LATE_START_S = 1;
const LATE_START = 'go-ycsb printed a higher rate, which leaves out the wait for the first response';

export const goYcsb: SummaryTool = {
  name: 'go-ycsb',
  sign: /^\w+ *- Takes\(s\): |^\*+ properties \*+$/m,
  read: (text) =>
    partsFrom(text, /^\*+ properties \*+$/gm)
      .flatMap(splitAfterSummaries)
      .map(readRun),
};

/** A run ends where, after “Run finished”, that line or an operation comes again. */
function splitAfterSummaries(text: string): string[] {
  const runs = [''];
  const summed = new Set<string>();
  for (const line of text.split('\n')) {
    const [name] = /^Run finished|^\w+(?= *- Takes)/.exec(line) ?? [];
    if (name && summed.has(name)) {
      runs.push('');
      summed.clear();
    }
    if (name && (summed.size > 0 || name === 'Run finished')) summed.add(name);
    runs[runs.length - 1] += `${line}\n`;
  }
  return runs;
}

function readRun(text: string): Summary {
  const properties = new Map(
    [...text.matchAll(/^"(.+)"="(.*)"$/gm)].map(([, name = '', value]) => [name, value]),
  );
  // each progress line has the totals so far, so the last line of an operation counts
  const lines = new Map(
    [...text.matchAll(/^(\w+) *- Takes\(s\): .* Avg\(us\): \d+,.*/gm)].map((match) => [
      match[1] ?? '',
      match,
    ]),
  );
  for (const name of ['TOTAL', 'READ_MODIFY_WRITE']) lines.delete(name);
  const finished = /^Run finished, takes (?:(\d+)h)?(?:(\d+)m)?([\d.]+)(m?)s/m.exec(text);
  const [, hours = 0, minutes = 0, rest, milli] = finished ?? [];
  const wholeS = Number(hours) * 3600 + Number(minutes) * 60 + Number(rest) / (milli ? 1000 : 1);
  const isTransactions = properties.get('dotransactions');
  // “Run finished” includes the warm-up, in which nothing is counted. The load phase has none
  const warmUpS = isTransactions === 'false' ? 0 : (numberOf(properties.get('warmuptime')) ?? 0);
  const lastS = Math.max(...[...lines.values()].map(([line]) => secondsIn(line)));
  const totals = [...lines].map(([name, { 0: line, index }]) => {
    if (finished && index > finished.index) return totalOf(name, line, wholeS - warmUpS);
    const seconds = name.endsWith('_ERROR') ? lastS : secondsIn(line);
    return { ...totalOf(name, line, seconds), note: `its file is cut off after ${Math.round(seconds)} s` };
  });
  const rate = numberOf(properties.get('target')) ? properties.get('target') : undefined;
  return {
    totals: sumByKind(totals),
    isUnreadable: totals.length === 0 && text.includes('- Takes(s)'),
    workers: numberOf(properties.get('threadcount')),
    options: {
      ...Object.fromEntries([...properties].filter(([name]) => OPTIONS.test(name))),
      ...(properties.size > 0 && { rate }),
    },
    isLoadPhase: isTransactions ? isTransactions === 'false' : [...lines.keys()].join() === 'INSERT',
  };
}

const secondsIn = (line: string): number => numberAt(line, /Takes\(s\): ([\d.]+)/) ?? 0;

function totalOf(name: string, line: string, seconds: number): Total {
  const total = { ...NOT_MEASURED, kind: kindNamed(name.replace(/_ERROR$/, '')) ?? ANY_REQUEST, seconds };
  const rate = numberOf(scale(numberAt(line, /Count: (\d+)/), 1 / seconds));
  if (name.endsWith('_ERROR')) return { ...total, throughput_per_s: 0, failed_per_s: rate };
  const latency = (label: string) => scale(numberAt(line, new RegExp(` ${label}\\(us\\): (\\d+)`)), 0.001);
  const waitS = seconds - secondsIn(line);
  const startsLate = waitS > MAX_LATE_START_S;
  return {
    ...total,
    note: startsLate && waitS > RATE_TOLERANCE * seconds ? LATE_START : null,
    throughput_per_s: startsLate ? rate : numberAt(line, /OPS: ([\d.]+)/),
    failed_per_s: 0,
    mean_ms: latency('Avg'),
    ...eachPercentile(({ percent }) => latency(`${percent}th`)),
  };
}
