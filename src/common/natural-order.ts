/** Is made at its first use, which takes some milliseconds. */
let collator: Intl.Collator | undefined;

/** Compares texts as people sort them: `t2` before `t10`. */
export function naturalOrder(a: string, b: string): number {
  collator ??= new Intl.Collator('en', { numeric: true });
  return collator.compare(a, b);
}

/** Like `naturalOrder`, but also for decimals: `0.25` before `0.5`. */
export function numericOrder(a: string, b: string): number {
  const withEqualDecimals = (text: string) =>
    text.replace(/\d+(\.\d+)?/g, (number) => Number(number).toFixed(9));
  return naturalOrder(withEqualDecimals(a), withEqualDecimals(b));
}
