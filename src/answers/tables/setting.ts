import { naturalOrder } from '../../common/natural-order.js';
import type { Row } from '../../dataset/schema.js';
import { isOwnLoad, isStated } from '../../results/core/setting.js';
import { allRuns } from '../../results/runs/run.js';
import { distinctLabels, isStack } from '../../vocabulary/databases.js';
import { hasFlag, MAX_LOAD_LAG_MS, MAX_OTHER_CPU_FRACTION } from '../../vocabulary/flags.js';
import { RELEASES, releaseRank } from '../../vocabulary/releases.js';
import { RUNTIMES } from '../../vocabulary/runtimes.js';
import { NOT_MEASURED } from '../measures.js';
import { commaList } from '../words.js';
import type { FindingsTable } from './table.js';

/** More lengths than this are told as a range. A run that ends once service is back has a length of its own. */
const MAX_LENGTHS = 6;

const lengthS = (run: Row<'runs'>): number =>
  isOwnLoad(run) ? Number(run.duration_s.toPrecision(3)) : run.duration_s;

/** The software, hardware and settings of the runs. If the runs differ, a row lists all values. */
export const settingTable: FindingsTable = {
  title: 'What was measured, and on what',
  about:
    'The tables of the dataset are CSV and Parquet files in its folder. `datapackage.json` describes their columns. If requests were left out to save space, their results had been computed before.',
  rows: async (data) => {
    const runs = (await allRuns(data)).filter(({ repeated: wasReplaced }) => !wasReplaced);
    const distinct = (value: (run: Row<'runs'>) => string | number | null) =>
      [...new Set(runs.map(value))]
        .filter((one) => one !== null && one !== '')
        .sort((a, b) => naturalOrder(String(a), String(b)))
        .join('; ') || 'not recorded';
    const count = (predicate: (run: Row<'runs'>) => unknown) => runs.filter(predicate).length;
    const labelOf = distinctLabels(runs);
    const measured = runs.filter(({ source }) => source === 'measured');
    const hasStacks = measured.some(isStack);
    const hasOwnLoads = runs.some(isOwnLoad);
    const lengths = runs.map(lengthS).filter((seconds) => seconds > 0); // totals may not tell theirs
    // nobody watched the machine of an imported run
    const ifMeasured = (value: number) => (measured.length > 0 ? value : NOT_MEASURED);
    return Object.entries({
      Runs: runs.length,
      'Not complete': count(({ status }) => status !== 'complete'),
      'Fault not confirmed': ifMeasured(
        count((run) => run.fault_confirmed === false && run.status !== 'failed'),
      ),
      ...(runs.some(isStated) && { 'Fault as stated': count(isStated) }),
      [`Disturbed: other programs used over ${100 * MAX_OTHER_CPU_FRACTION} % of the CPU`]: ifMeasured(
        count(isDisturbed),
      ),
      ...(measured.some((run) => isStack(run) && !isOwnLoad(run)) && {
        [`The load fell over ${MAX_LOAD_LAG_MS} ms behind its schedule`]: count((run) =>
          hasFlag(run, 'load_behind'),
        ),
      }),
      Dates: distinct(({ started_at }) => started_at?.slice(0, 10) ?? null),
      Campaign: distinct((run) => run.campaign),
      Database: distinct((run) => {
        const { database_version: version, debian_release: release } = run;
        if (isStack(run)) return `${labelOf(run)}${version ? ` (${version})` : ''}`;
        const system = release && (releaseRank(release) < RELEASES.length ? `Debian ${release}` : release);
        return commaList(`${labelOf(run)} ${version ?? ''}`.trim(), system);
      }),
      ...(!((hasStacks || hasOwnLoads) && runs.every((run) => isStack(run) || !run.go_dqlite_version)) && {
        'go-dqlite': distinct((run) => run.go_dqlite_version),
      }),
      ...((hasStacks || hasOwnLoads) && {
        [hasStacks ? 'Client of the stack' : 'Load tool']: distinct((run) => run.client_version),
      }),
      'Nodes ran in': distinct(({ runtime }) => (runtime === 'unknown' ? null : RUNTIMES[runtime].label)),
      Workload: distinct(({ workload }) => (workload === 'unknown' ? null : workload)),
      'Length of a run':
        new Set(lengths).size > MAX_LENGTHS
          ? `${Math.min(...lengths)} to ${Math.max(...lengths)} s`
          : distinct((run) => (run.duration_s > 0 ? `${lengthS(run)} s` : null)),
      Host: distinct(({ host_cpus: cpus, host_cpu_model: model, host_memory_bytes: memory }) =>
        commaList(cpus && `${cpus} CPUs`, model, memory && `${(memory / 2 ** 30).toFixed(1)} GiB memory`),
      ),
      Kernel: distinct((run) => run.kernel),
      'Origin of the runs': distinct(({ source }) => (source === 'measured' ? 'measured' : 'imported')),
    }).map(([what, value]) => ({ what, value }));
  },
};

/** Whether other programs used so much of the CPU during a run that they may have slowed it. */
export function isDisturbed(run: Pick<Row<'runs'>, 'run_flags'>): boolean {
  return hasFlag(run, 'other_cpu');
}
