/** Consistency models, the strongest first. Each allows everything that the stronger ones allow. */
export const MODELS = [
  'strict serializability',
  'serializability',
  'snapshot isolation',
  'read committed',
  'read uncommitted',
  'none',
] as const;
export type Model = (typeof MODELS)[number];

/** The model that is expected unless the scenario or the database names another. For registers, this is linearizability. */
export const EXPECTED_MODEL: Model = 'strict serializability';

export function isAtLeastAsStrong(model: Model, other: Model): boolean {
  return MODELS.indexOf(model) <= MODELS.indexOf(other);
}
