/** Draws `n` normally distributed numbers by the Box–Muller method. `random` returns numbers between 0 and 1. */
export function drawNormals(random: () => number, n: number, mean: number, deviation: number): Float64Array {
  const values = new Float64Array(n);
  for (let i = 0; i < n; i += 2) {
    const radius = deviation * Math.sqrt(-2 * Math.log(random()));
    const angle = 2 * Math.PI * random();
    values[i] = mean + radius * Math.cos(angle);
    if (i + 1 < n) values[i + 1] = mean + radius * Math.sin(angle);
  }
  return values;
}
