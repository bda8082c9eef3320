declare module 'jstat' {
  const jstat: {
    median(values: readonly number[]): number;
    quantiles(values: readonly number[], fractions: number[], alpha: number, beta: number): number[];
    /** The logarithm of the binomial coefficient. */
    combinationln(n: number, k: number): number;
    gammaln(x: number): number;
    /** The regularized incomplete beta function. */
    ibeta(x: number, a: number, b: number): number;
    normal: { cdf(x: number, mean: number, deviation: number): number };
    /** Student's t distribution. The degrees of freedom may be a fraction. */
    studentt: { inv(p: number, freedom: number): number; cdf(t: number, freedom: number): number };
  };
  export default jstat;
}
