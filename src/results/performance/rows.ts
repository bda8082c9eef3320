import { naturalOrder } from '../../common/natural-order.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { NOTE_SEPARATOR, NOTES } from '../../vocabulary/notes.js';
import type { Queryable } from '../core/query.js';
import { baselineOf } from '../derived/baseline.js';
import { seriesByRun } from '../runs/series-summary.js';
import { baselineAmong, measuredConfigurations } from './configurations.js';
import { SEVERAL_MACHINES } from './machines.js';
import { measuredByRun } from './measured.js';
import { configurationNames } from './names.js';
import { hasOutage, isTrueOf, notesOfRun, trendNote } from './notes.js';
import type { PerformanceRow } from './table.js';
import { trendFinder } from './trend.js';

/** Computes the table `performance`. The rows of a setting stand together, and those without a fault come first. */
export async function makePerformance(data: Queryable): Promise<PerformanceRow[]> {
  const measured = await measuredByRun(data);
  const trendOf = await trendFinder(data);
  const series = await seriesByRun(data);
  const all = (await measuredConfigurations(data)).filter(({ trials }) =>
    trials.some(({ run_id }) => measured.has(run_id)),
  );
  const namesOf = configurationNames(all);
  const blocks = new Set(all.flatMap(({ trials }) => trials.map(({ in_block }) => in_block)));
  const blockIds = new Map([...blocks].sort(naturalOrder).map((block, i) => [block, i + 1]));
  return all.flatMap((setting) => {
    const baseline = baselineAmong(setting, all);
    const hasForeignBaseline = !baseline && setting.fault !== NO_FAULT && baselineOf(setting, all);
    const names = { ...namesOf(setting), baseline: baseline ? namesOf(baseline).setting : null };
    return setting.trials.flatMap((run) =>
      (measured.get(run.run_id) ?? []).map((row): PerformanceRow => {
        const notes = notesOfRun(run, row, series.get(run.run_id));
        const trend = hasOutage(run) ? undefined : trendOf(setting.trials, row.kind);
        if (trend !== undefined) notes.push(trendNote(trend));
        if (baseline && baseline.session !== setting.session) notes.push(NOTES.otherSession);
        if (hasForeignBaseline) notes.push(NOTES.otherMachine);
        if (setting.machine === SEVERAL_MACHINES) notes.push(NOTES.severalMachines);
        return {
          ...run,
          ...row,
          ...names,
          block_id: blockIds.get(run.in_block) ?? null,
          note:
            [...new Set([...(row.note?.split(NOTE_SEPARATOR) ?? []), ...notes])]
              .filter((note) => isTrueOf(run, note))
              .join(NOTE_SEPARATOR) || null,
        };
      }),
    );
  });
}
