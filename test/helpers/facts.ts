import assert from 'node:assert/strict';

/** Asserts that a text tells these numbers, names and options, in this order, in whatever sentence. `13.1 s` does not tell `3.1 s`. */
export function assertTells(text: string | null | undefined, ...facts: readonly string[]): void {
  const patterns = facts.map((fact) => {
    const before = /^\w/.test(fact) ? '(?<!\\w|\\d[.,])' : '';
    const after = /\w$/.test(fact) ? '(?!\\w|[.,]\\d)' : '';
    return before + fact.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&') + after;
  });
  assert.ok(
    new RegExp(patterns.join('.*'), 's').test(text ?? ''),
    `expected ${facts.join(' … ')} in: ${text}`,
  );
}

/** Like {@link assertTells}, for a list of texts, which has no others. */
export function assertEachTells(texts: readonly string[], ...facts: readonly (readonly string[])[]): void {
  assert.equal(texts.length, facts.length, texts.join('\n'));
  for (const [i, text] of texts.entries()) assertTells(text, ...facts[i]!);
}
