import assert from 'node:assert/strict';
import { test } from 'vitest';
import {
  campaignShapes,
  openCampaign,
  type Role,
  type Shape,
} from '../../../test/helpers/data/campaign-shapes.js';
import { figuresOf } from '../index.js';
import { drawFigures } from './draw.js';
import { chooseFigures } from './figures.js';

const losesLeader = ({ faults, roles }: Shape) => faults.includes('crash') && roles.includes('leader');
const slowFaults = ({ faults }: Shape) => faults.filter((fault) => fault !== 'crash');
/** Whether a fault on the role has a ratio to a baseline. */
const hasRatio = (shape: Shape, role: Role) =>
  shape.baselines > 0 && shape.roles.includes(role) && (role === 'follower' || slowFaults(shape).length > 0);
const hasAnyRatio = (shape: Shape) => hasRatio(shape, 'leader') || hasRatio(shape, 'follower');

/** The reasons for leaving a figure out, each with the shapes of which it is true. */
const REASONS: [RegExp, (shape: Shape, word: string) => boolean][] = [
  [/^fewer than two loads without a fault/, ({ baselines }) => baselines < 2],
  [
    /^no usable run with a fault on the leader, or no/,
    (shape) => !hasRatio(shape, 'leader') && !losesLeader(shape),
  ],
  [
    /^fewer than two of: a load curve/,
    (shape) =>
      [shape.baselines > 1, hasRatio(shape, 'leader'), hasRatio(shape, 'follower')].filter(Boolean).length <
      2,
  ],
  [/^no fault on the leader with a ratio/, (shape) => !hasRatio(shape, 'leader')],
  [/^no usable run with a fault on a follower, or no/, (shape) => !hasRatio(shape, 'follower')],
  [
    /^no fault that was injected on the leader and on a follower, or no/,
    ({ roles, baselines }) => roles.length < 2 || baselines === 0,
  ],
  [
    /^fewer than two severities of (\S+) on the leader, or no/,
    (shape, fault) =>
      shape.severities < 2 || !shape.faults.some((one) => one === fault) || !hasRatio(shape, 'leader'),
  ],
  [/^no usable run in which the leader is known to have been lost/, (shape) => !losesLeader(shape)],
  [
    /^no usable run with a fault on the leader or a follower, or no run without/,
    (shape) => !hasAnyRatio(shape) && !(shape.load === 'open' && shape.baselines > 0),
  ],
  [/^no run like those of 2022/, ({ load }) => load !== 'benchmark'],
  // 2022 had no crash of the leader, and no CPU contention on a follower
  [
    /^no fault of 2022 that can be compared/,
    (shape) =>
      !hasRatio(shape, 'leader') &&
      !(hasRatio(shape, 'follower') && shape.faults.some((one) => one !== 'cpu-contention')),
  ],
  [
    /^no fault during which more than 1 % of the requests failed/,
    (shape) => shape.load === 'closed' || (shape.load === 'open' && !losesLeader(shape)),
  ],
  // only the made-up runs of the benchmark have samples
  [/^too few samples of run/, ({ load }) => load !== 'benchmark'],
  // no shape has any of these
  [/^no fault that was measured with two databases|^no fault in both an open and a closed loop/, () => true],
  [/^no run of a fault that `failover` makes/, () => true],
  [/^no fault with five severities|^no run with the verdict “invalid”/, () => true],
];

/** No row of a plot has a mean latency. */
const WITHOUT_MEANS: Shape = {
  load: 'benchmark',
  baselines: 1,
  roles: ['leader', 'follower'],
  faults: ['cpu-contention'],
  severities: 1,
  trials: 2,
  isLate: true,
  isOld: true,
};

/** For a longer search: `SHAPES=100 npm test -- any-campaign`. */
for (const shape of [WITHOUT_MEANS, ...campaignShapes(Number(process.env['SHAPES'] ?? 9), 2022)])
  test(`each figure is drawn, or left out for a true reason: ${JSON.stringify(shape)}`, async (context) => {
    const data = await openCampaign(context, shape);
    const open = async () => data;
    const problems: string[] = [];
    for await (const { figure, drawn } of drawFigures(open, chooseFigures(await figuresOf(data), []), () => ({
      skipPictures: true,
    }))) {
      const { missing, note, captions } = drawn;
      const isTrue = ([pattern, holds]: (typeof REASONS)[number]) => {
        const match = pattern.exec(missing!);
        return match !== null && holds(shape, match[1]!);
      };
      if (missing !== undefined && !REASONS.some(isTrue)) problems.push(`${figure.name}: ${missing}`);
      if (note) problems.push(`${figure.name}: ${note}`);
      if (/NaN|undefined|null|Infinity|unknown/.test(captions?.long ?? '')) problems.push(captions!.long);
    }
    assert.deepEqual(problems, []);
  });
