import { settingLabels } from '../answers/labels.js';
import { commaList, faultOnRole, number, percent, round, severityWords } from '../answers/words.js';
import { spreadsheetCsv } from '../common/csv.js';
import { groupBy } from '../common/group.js';
import { SETTING_COLUMNS } from '../results/core/setting.js';
import { KINDS } from '../results/derived/find-service-levels.js';
import { CRITICAL_SHARES, type Sweep, sweeps } from '../results/derived/sweep.js';
import { severityRank } from '../vocabulary/faults.js';
import { plotTitle } from './parts/axis.js';
import { figure, type Plot } from './parts/figure.js';
import { MIN_FONT_PX } from './render/theme.js';

/** A smaller share of unserved requests is shown as 0 %. */
const MIN_SHARE = 0.005;

export default figure<Sweep[]>({
  name: 'danger-zone',
  order: 240,
  title: 'How hard a fault must be to hurt',
  question: 'At which severity of a fault are reads no longer served, and at which are writes?',
  query: sweeps,
  spec: (all) => ({
    spacing: 8,
    vconcat: groupByTitle(all).map(([title, group], i, maps) => heatMap(title, group, i === maps.length - 1)),
  }),
  // each row has the severity at which a share of the requests is not served. The column `level` names the share: a tenth, or half
  tables: (all) => {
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
  },
  caption: (all) => {
    // describes the first severity that costs at least half of the requests
    const critical = unservedShares(all).find(({ lost }) => lost >= CRITICAL_SHARES.half);
    if (!critical)
      return all.some(({ readShare }) => Number.isNaN(readShare))
        ? 'No fault here cost clients half of their requests.'
        : 'No fault here cost clients half of their reads, or half of their writes.';
    const isOnFollower = (one: Sweep) => one.fault === critical.fault && one.target_role === 'follower';
    const plotted = groupByTitle(all).flatMap(([, group]) => group);
    const isAsHard = (one: typeof critical) =>
      one.rank >= critical.rank &&
      one.for_s >= critical.for_s &&
      [...SETTING_COLUMNS, 'workers' as const].every((name) => one[name] === critical[name]);
    const isHarmlessOnFollower =
      unservedShares(all.filter(isOnFollower)).some(isAsHard) && !plotted.some(isOnFollower);
    return `${faultOnRole(critical)}: ${percent(critical.lost)} of the ${critical.kind}s are not served within 1 s.${isHarmlessOnFollower ? ' The same fault on a follower costs nothing.' : ''}`;
  },
});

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

/** Groups the sweeps by the title of their plot. Drops plots in which nearly all requests were served, unless no plot would remain. */
function groupByTitle(all: readonly Sweep[]): [title: string, same: Sweep[]][] {
  const settingLabel = settingLabels(all);
  const mix = ({ readShare }: Sweep) =>
    Number.isNaN(readShare) ? '' : `${Math.round(100 * readShare)} % reads`;
  const mixesDiffer = new Set(all.map(mix)).size > 1;
  const titleOf = (one: Sweep) =>
    commaList(faultOnRole({ ...one, severity: null }), mixesDiffer && mix(one), settingLabel(one));
  const groups = [...groupBy(all, titleOf)];
  const costly = groups.filter(([, group]) => unservedShares(group).some(({ lost }) => lost >= MIN_SHARE));
  return costly.length > 0 ? costly : groups;
}

/** Draws a heat map with a column for each severity, and a row for each kind of request and duration of the fault. */
function heatMap(title: string, all: readonly Sweep[], isLast: boolean): Plot {
  const shares = unservedShares(all.toSorted((a, b) => a.for_s - b.for_s));
  const cells = KINDS.flatMap((kind) =>
    shares
      .filter((one) => one.kind === kind)
      .map((one) => ({
        severity: severityWords(one),
        row: `${kind}s${all.length > 1 ? `, for ${number(one.for_s)} s` : ''}`,
        lost: round(one.lost),
        percent: String(Math.round(100 * one.lost)),
      })),
  );
  const severities = [...new Set(shares.sort((a, b) => a.rank - b.rank).map(severityWords))];
  const axis = { labelAngle: 0, ticks: false, domain: false, grid: false };
  const x = {
    field: 'severity',
    type: 'nominal',
    title: isLast ? '% not served within 1 s, by the severity of the fault' : null,
    sort: severities,
    axis,
  } as const;
  const y = { field: 'row', type: 'nominal', title: null, sort: null, axis } as const;
  return {
    height: { step: 15 },
    title: plotTitle(title),
    data: { values: cells },
    layer: [
      {
        mark: { type: 'rect', stroke: '$paper' },
        encoding: {
          x,
          y,
          color: {
            field: 'lost',
            type: 'quantitative',
            scale: { domain: [0, 1], range: ['$heatlow', '$heathigh'] },
            legend: null,
          },
        },
      },
      {
        mark: { type: 'text', fontSize: MIN_FONT_PX },
        encoding: {
          x,
          y,
          text: { field: 'percent', type: 'nominal' },
          color: { condition: { test: 'datum.lost > 0.5', value: '$paper' }, value: '$ink' },
        },
      },
    ],
  };
}
