import { meansCsv, type WithOpenLoops, withOpenLoops } from '../compat/estimates/figure-csv.js';
import { MissingData, type Queryable } from '../results/core/query.js';
import { levelKey } from '../results/derived/configurations.js';
import { systemKey } from '../results/derived/systems.js';
import { countExcluded } from '../results/performance/excluded-runs.js';
import { type Role, roleOf } from '../results/performance/order.js';
import type { ConfigurationSummary } from '../results/performance/summaries.js';
import { formatFaultVariant } from '../vocabulary/fault-labels.js';
import { textChoicesIn } from './parts/choices.js';
import { faultCaption } from './parts/faults/caption.js';
import {
  type ChosenFaults,
  chooseFaults,
  everyFault,
  type FaultItem,
  faultsOf,
  filterFaults,
  requireFewRows,
} from './parts/faults/choice.js';
import { mostHarmful } from './parts/faults/most-harmful.js';
import { faultNumbers } from './parts/faults/numbers.js';
import { roleTable } from './parts/faults/role-table.js';
import { COLUMN_PX, figure } from './parts/figure.js';
import { contentWidth, stackSpec } from './parts/layout/layout.js';
import { THROUGHPUT } from './parts/statistic.js';
import { type CaptionParts, captionsFrom } from './parts/text/captions.js';

export default figure<ChosenFaults & WithOpenLoops>({
  name: 'leader-or-follower',
  order: 15,
  title: 'The same fault on the leader and on a follower',
  question: 'Does it matter whether a fault is on the leader or on a follower?',
  namesDatabase: true,
  query: async (data, options) =>
    withOpenLoops(data, { ...(await query(data)), choices: textChoicesIn(options) }),
  spec: (faults, widthPx = COLUMN_PX) =>
    stackSpec(roleTable(faults, [THROUGHPUT], contentWidth(widthPx)), '', caption(faults), widthPx),
  numbers: (faults) => faultNumbers(faults, [THROUGHPUT]),
  tables: ({ means, outages, openLoops }) => meansCsv(means, ['served'], outages, openLoops),
  ...captionsFrom(caption),
});

function caption(faults: ChosenFaults): CaptionParts {
  return faultCaption(
    faults,
    THROUGHPUT,
    'Relative throughput with the same fault on the leader and on a follower, at the level most harmful to the leader.',
  );
}

async function query(data: Queryable): Promise<ChosenFaults> {
  const { means, outages } = await faultsOf(data);
  const hasResult = (mean: ConfigurationSummary) =>
    mean.ratios.throughput_per_s ||
    (mean.baseline?.means.throughput_per_s && countExcluded(mean, 'system') > 0);
  const measured = { means: means.filter(hasResult), outages };
  const keyOf = (fault: FaultItem) => [systemKey(fault), formatFaultVariant(fault), levelKey(fault)].join();
  const keysOn = (role: Role) =>
    new Set(
      everyFault(measured)
        .filter((fault) => roleOf(fault) === role)
        .map(keyOf),
    );
  const [onLeader, onFollower] = [keysOn('leader'), keysOn('follower')];
  const paired = filterFaults(
    measured,
    (fault) => roleOf(fault) !== 'node' && onLeader.has(keyOf(fault)) && onFollower.has(keyOf(fault)),
  );
  if (paired.means.length === 0)
    throw new MissingData(
      'no fault that was injected on the leader and on a follower, or no run without a fault to compare with',
    );
  // the leader decides the level, which the data may rank otherwise on a follower
  const severe = new Set(
    everyFault(mostHarmful(chooseFaults(paired, {}), [THROUGHPUT]))
      .filter((fault) => roleOf(fault) === 'leader')
      .map(keyOf),
  );
  const chosen = mostHarmful(
    chooseFaults(
      filterFaults(paired, (fault) => severe.has(keyOf(fault))),
      {},
    ),
  );
  requireFewRows(chosen);
  return { ...chosen, available: paired };
}
