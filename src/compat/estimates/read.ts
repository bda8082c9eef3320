import { cached } from '../../results/core/query.js';
import { readEstimates, SPEED_MEASURES } from '../../results/derived/estimates.js';
import { REQUEST_SHARES } from '../../results/derived/find-service-levels.js';

const allEstimates = cached((data) =>
  readEstimates(data, Object.keys({ ...SPEED_MEASURES, ...REQUEST_SHARES })),
);

/** A fault is compared with its baseline, and a point of a load curve with the first point. */
export const ratioEstimates = cached(async (data) =>
  (await allEstimates(data)).filter(({ baseline }) => baseline),
);

export const absoluteEstimates = cached(async (data) =>
  (await allEstimates(data)).filter(({ baseline }) => !baseline),
);
