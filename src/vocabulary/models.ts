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

/** Finds a model by its name, with blanks or hyphens, or by Jepsen's name for it, such as `serializable` or `linearizable`. */
export function findModel(text: string): Model | undefined {
  const name = text
    .toLowerCase()
    .replace(/[-_]/g, ' ')
    .replace(/izable$/, 'izability');
  return name === 'linearizability' ? EXPECTED_MODEL : MODELS.find((model) => model === name);
}
