import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { cached } from '../core/query.js';

export type Evidence = Row<'evidence'>;

export const evidenceByRun = cached(async (data) => {
  const all = await data.query<Evidence>('SELECT * FROM evidence ORDER BY run_id, metric, node');
  return groupBy(all, ({ run_id }) => run_id);
});
