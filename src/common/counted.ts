/** Is made at its first use. `toLocaleString` takes several times as long, and labels call this for each configuration. */
let format: Intl.NumberFormat | undefined;

/** Returns a number with its noun, such as `1 run` or `1,234 runs`. */
export function counted(n: number, singular: string, plural = `${singular}s`): string {
  format ??= new Intl.NumberFormat('en-US');
  return `${format.format(n)} ${n === 1 ? singular : plural}`;
}
