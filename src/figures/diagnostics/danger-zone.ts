import { spreadsheetCsv } from '../../common/csv.js';
import { faultOnRole, percent, round } from '../../format/phrases.js';
import { SETUP_COLUMNS } from '../../results/core/run-filters.js';
import { failoverRuns } from '../../results/derived/failover-runs.js';
import { KINDS } from '../../results/derived/find-service-levels.js';
import { CRITICAL_SHARES, type Sweep, sweeps } from '../../results/derived/sweep.js';
import { configurationSummaries } from '../../results/performance/summaries.js';
import { severityRank } from '../../vocabulary/faults.js';
import { type Choices, choicesIn } from '../parts/choices.js';
import { COLUMN_PX, figure } from '../parts/figure.js';
import { contentWidth, stackSpec } from '../parts/layout/layout.js';
import { levelGrid } from '../parts/levels/grid.js';
import { type SweepPlot, sweepKey, sweepRows } from '../parts/severity/sweep-rows.js';
import { type CaptionParts, captionsFrom, methodSentences } from '../parts/text/captions.js';

/** A smaller fraction of unserved requests rounds to 0%. */
const MIN_SHARE = 0.005;
/** Three faults fit into a column. */
const MIN_PANEL_PX = 78;

export interface DangerZone extends SweepPlot {
  choices: Choices;
}

export default figure<DangerZone>({
  name: 'danger-zone',
  order: 240,
  title: 'Requests served in time, by fault severity',
  question: 'At which severity of a fault are reads no longer served, and at which are writes?',
  namesDatabase: true,
  query: async (data, options) => {
    const all = await sweeps(data);
    const keys = new Set(all.map(sweepKey));
    const means = (await configurationSummaries(data)).filter((mean) => keys.has(sweepKey(mean)));
    return { sweeps: all, means, failovers: await failoverRuns(data), choices: choicesIn(options) };
  },
  spec: (plot, widthPx = COLUMN_PX) =>
    stackSpec(levelGrid(sweepRows(plot), contentWidth(widthPx), MIN_PANEL_PX), '', caption(plot), widthPx),
  tables: (plot) => criticalSeveritiesCsv(plot.sweeps),
  ...captionsFrom(caption),
});

function caption(plot: DangerZone): CaptionParts {
  const drawnRuns = new Set(plot.sweeps.flatMap(({ trials }) => trials.map(({ run_id }) => run_id)));
  const drawn = plot.means
    .map((mean) => ({ ...mean, trials: mean.trials.filter(({ run_id }) => drawnRuns.has(run_id)) }))
    .filter(({ trials }) => trials.length > 0)
    // the intervals of a fraction are bounded, and always drawn
    .map((mean) => ({ ...mean, isImprecise: false }));
  return {
    subject: 'Requests served within 1 s, against fault severity.',
    method: methodSentences(drawn, {}),
    findings: findings(plot.sweeps),
    notes: [],
    details: [
      'Only faults with five or more confirmed severities, or with several durations, are drawn.',
      'All requests that were due during the fault count, so its removal can rescue those of its last second.',
    ],
    choices: plot.choices,
  };
}

/** Describes the first severity that costs at least half of the requests. */
function findings(all: readonly Sweep[]): string[] {
  const shares = unservedShares(all);
  const critical = shares.find(({ lost }) => lost >= CRITICAL_SHARES.half);
  if (!critical)
    return all.some(({ readShare }) => Number.isNaN(readShare))
      ? ['No fault here cost clients half of their requests.']
      : ['No fault here cost clients half of their reads, or half of their writes.'];
  const onFollower = shares.filter(
    ({ fault, target_role }) => fault === critical.fault && target_role === 'follower',
  );
  const isAsHard = (share: typeof critical) =>
    share.rank >= critical.rank &&
    share.for_s >= critical.for_s &&
    [...SETUP_COLUMNS, 'workers' as const].every((name) => share[name] === critical[name]);
  const isHarmlessOnFollower = onFollower.some(isAsHard) && onFollower.every(({ lost }) => lost < MIN_SHARE);
  return [
    `${faultOnRole(critical)}: ${percent(critical.lost)} of the ${critical.kind}s are not served within 1 s.`,
    isHarmlessOnFollower ? 'The same fault on a follower costs nothing.' : '',
  ];
}

/** Returns the share of requests that were not served, for each severity and kind of request. */
function unservedShares(all: readonly Sweep[]) {
  return all.flatMap((sweep) =>
    sweep.points.flatMap((point) =>
      KINDS.flatMap((kind) => {
        const lost = point[kind]?.during.value;
        const rank = severityRank(sweep.fault, point.severity);
        return lost === undefined ? [] : { ...sweep, severity: point.severity, rank, kind, lost };
      }),
    ),
  );
}

/** Each row has the severity at which a fraction of the requests is not served. The column `level` has that fraction. */
function criticalSeveritiesCsv(all: readonly Sweep[]): Record<string, string> {
  const rows = all.flatMap((sweep) =>
    KINDS.flatMap((kind) =>
      Object.entries(sweep.criticalSeverities[kind] ?? {}).map(([level, { value, low, high }]) => ({
        ...sweep,
        role: sweep.target_role,
        reads: Number.isNaN(sweep.readShare) ? null : round(sweep.readShare),
        unit: sweep.severity_unit,
        kind,
        level: CRITICAL_SHARES[level as keyof typeof CRITICAL_SHARES],
        severity: value,
        low,
        high,
      })),
    ),
  );
  const columns = [
    'campaign',
    'debian_release',
    'workers',
    'fault',
    'role',
    'for_s',
    'reads',
    'unit',
    'kind',
    'level',
    'severity',
    'low',
    'high',
    'database',
  ];
  return { csv: spreadsheetCsv(columns, rows) };
}
