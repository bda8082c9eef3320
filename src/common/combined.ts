/**
 * Returns `{ ...base, ...added }`, for objects of which there may be a million. In Node 20, a literal that begins with a spread
 * gives each result a hidden class of its own, which takes four times the memory.
 */
export function combined<Base extends object, Added extends object>(base: Base, added: Added): Base & Added {
  return { __proto__: Object.prototype, ...base, ...added };
}
