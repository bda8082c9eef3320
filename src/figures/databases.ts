import { groupBy } from '../common/group.js';
import { causesLeaderLoss, type LeaderLoss, leaderLosses } from '../results/derived/leader-losses.js';
import { DATABASES, databaseLabel } from '../vocabulary/databases.js';
import { UNAVAILABILITY_FAULTS } from '../vocabulary/faults.js';
import { plotTitle } from './parts/axis.js';
import { figure, MissingData } from './parts/figure.js';
import { faultLabels } from './parts/labels.js';
import { medianWaitS, outageRows, serviceWaitWords } from './parts/outage-rows.js';
import { faultOnRole, faultVariantWords } from './parts/words.js';

/** A fault is left out unless the clients of some database wait longer than this. */
const MIN_WAIT_S = 1;

/** The query returns one list for each fault. Each list has the leader losses of the databases, in the order of `DATABASES`. */
export default figure<LeaderLoss[][]>({
  name: 'databases',
  order: 54,
  title: 'How long clients of each database wait when the leader is lost',
  question: 'How long do clients of each database wait when the leader is lost?',
  query: async (data) => {
    const hasShortTimeouts = (one: LeaderLoss) => JSON.parse(one.node_settings ?? '{}').timeouts === 'short';
    const losses = (await leaderLosses(data)).filter(
      (one) => causesLeaderLoss(one) && !hasShortTimeouts(one),
    );
    const comparable = [...groupBy(losses, faultVariantWords).values()].filter(
      (group) =>
        new Set(group.map(({ database }) => database)).size > 1 &&
        group.some((one) => medianWaitS(one) > MIN_WAIT_S),
    );
    if (comparable.length === 0)
      throw new MissingData(
        'no loss of the leader that was measured with two databases and made clients wait over 1 s',
      );
    const rankOf = ({ database }: LeaderLoss) => Object.keys(DATABASES).indexOf(database ?? 'dqlite');
    return comparable
      .map((group) => group.toSorted((a, b) => rankOf(a) - rankOf(b)))
      .sort((a, b) => Math.max(...a.map(medianWaitS)) - Math.max(...b.map(medianWaitS)));
  },
  spec: (groups) => {
    const fullLabel = faultLabels(groups.flat());
    // the labels leave out the fault, because the title of each plot names it
    const label = (one: LeaderLoss) => fullLabel(one).replace(`${faultVariantWords(one)}, `, '');
    const totalRows = groups.flat().length;
    return {
      spacing: 8,
      vconcat: groups.map((group, i) => {
        const title = i === groups.length - 1 ? 'Seconds after the leader was lost' : null;
        return {
          title: { ...plotTitle(faultVariantWords(group[0]!)), frame: 'group' },
          ...outageRows(group, label, title, totalRows),
        };
      }),
      resolve: { scale: { x: 'shared' } },
    };
  },
  caption: (groups) => {
    // describes the simplest fault that was measured. The list of faults begins with the simplest, a crash
    const [simplest = groups[0]!] = UNAVAILABILITY_FAULTS.flatMap((kind) =>
      groups.filter(([one]) => one!.fault === kind),
    );
    const [shortest, ...others] = simplest.toSorted((a, b) => medianWaitS(a) - medianWaitS(b));
    // compares two different databases, although each can have several rows, such as one for each release
    const longest = others.findLast(({ database }) => database !== shortest!.database) ?? others.at(-1)!;
    const waitText = (one: LeaderLoss) => `${serviceWaitWords(one)} with ${databaseLabel(one)}`;
    return `${faultOnRole(shortest!)}: clients wait ${waitText(shortest!)}, and ${waitText(longest)}.`;
  },
});
