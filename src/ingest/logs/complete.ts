import { counted } from '../../common/counted.js';
import type { Flag } from '../../vocabulary/flags.js';
import { LATE_AFTER_S } from '../../vocabulary/recovery.js';
import type { ColumnUse } from '../column-use.js';
import type { RequestFacts } from '../complete-run.js';
import type { RunToIngest } from '../run.js';
import { stateFault } from '../stated-fault.js';
import { MIN_UNIX_NS } from './dates.js';
import type { Layout } from './layout.js';
import type { Totals } from './totals.js';

/** Completes the row and the events of a run with what its requests show. */
export function completeLogRun(run: RunToIngest, layout: Layout, totals: Totals) {
  const { row } = run;
  const { files, startNs: knownStartNs, runName, labels } = run.log!;
  const { firstNs, lastDueNs, lastEndNs, requests } = totals;
  const { tool, fields, zone } = layout;
  const isUnix = firstNs >= MIN_UNIX_NS;
  const zeroNs = !isUnix && firstNs >= 0n && firstNs < 1_000_000_000n ? 0n : firstNs;
  const offsetNs = isUnix ? 0n : (knownStartNs ?? -zeroNs);
  const startNs = knownStartNs ?? zeroNs + offsetNs;
  const hasDueTimes = files.every(({ layout }) => layout.fields.due || layout.lagNs || layout.isOfToolkit);
  // a package's requests.csv repeats the time of sending as the due time of a closed loop
  const isClosed = !hasDueTimes || (runName !== undefined && !labels && fields.start && !totals.hasLag);
  row.arrivals ??= isClosed ? 'closed' : 'open';
  row.client_version ??= tool;
  if (!fields.key) row.consistency_expected = null;
  const notes: string[] = [];
  if (totals.hasWholeSeconds && requests > 2 * (Number(lastDueNs - firstNs) / 1e9 + 1)) {
    row.run_flags = [row.run_flags, 'whole_seconds' satisfies Flag].filter(Boolean).join(';');
    const advice = tool === 'k6' ? ': run k6 with K6_CSV_TIME_FORMAT=unix_micro, or with --out json' : '';
    notes.push(
      `its times are whole seconds, so a gap may be wrong by 1 s, and a steady load seems to have gaps of 1 s${advice}`,
    );
  }
  if (!fields.latency && !fields.end) {
    row.run_flags = [row.run_flags, 'no_latency' satisfies Flag].filter(Boolean).join(';');
    notes.push('it has no latencies, so each request counts as answered at once');
  }
  const facts: RequestFacts = {
    firstStartNs: startNs,
    acknowledgedWrites: totals.withoutKind > 0 ? null : totals.acknowledgedWrites,
    uncertainWrites: 0,
  };
  if (knownStartNs !== undefined) return { facts, offsetNs, notes };

  // the load ends just after its last request, so that this one still belongs to it
  // pgbench has no rows for requests that are still overdue when it ends, so its last due time may be long before its end
  const endsWhenDue = row.arrivals === 'open' && tool !== 'pgbench';
  const spanS = Number(((endsWhenDue ? lastDueNs : lastEndNs) - zeroNs) / 1_000_000n + 1n) / 1000;
  const lastDueS = Number(lastDueNs - zeroNs) / 1e9;
  if (Number.isNaN(row.duration_s)) {
    row.duration_s = spanS;
    if (tool === 'pgbench')
      notes.push(
        'pgbench’s log just stops if its server dies. To count the time after that, give the planned duration',
      );
    else if (spanS - lastDueS > LATE_AFTER_S)
      notes.push(
        `it sent nothing in its last ${(spanS - lastDueS).toFixed(1)} s, and only waited for responses. That can count as an outage: if the load had ended as planned, give its --duration`,
      );
  } else if (lastDueS >= row.duration_s) {
    notes.push(
      `its last request began after ${lastDueS.toFixed(3)} s. Those after the stated ${row.duration_s} s are stored, but results leave them out`,
    );
  }
  row.workers ??= totals.clients || null;
  // to two digits, so that trials with the same schedule have the same rate
  if (row.arrivals === 'open' && lastDueNs > firstNs)
    row.offered_per_s ??=
      Number(((requests - 1) / (Number(lastDueNs - firstNs) / 1e9)).toPrecision(2)) || null;
  if (isUnix && zone !== 'none') row.started_at = new Date(Number(startNs / 1_000_000n)).toISOString();
  notes.push(...stateFault(run, { startNs, zeroNs, isUnix, zone }, layout.hasDecimalComma));
  if (fields.kind && totals.withoutKind > 0)
    notes.push(
      `${counted(totals.withoutKind, 'request is', 'requests are')} neither read nor write. To tell, name values of the column ${fields.kind.label}: --values read=VALUE+VALUE,write=VALUE`,
    );
  return { facts, offsetNs, notes };
}

export function columnUseOf({ fields: { run, ...fields }, unusedColumns = [] }: Layout): ColumnUse {
  const used = Object.entries(fields).flatMap(([role, field]) => {
    const unit = field && 'unit' in field && field.unit !== 'iso' ? `:${field.unit}` : '';
    return field ? `${role}=${field.label}${unit}` : [];
  });
  return { used, unused: unusedColumns.filter((name) => !run?.label.split(', ').includes(name)) };
}
