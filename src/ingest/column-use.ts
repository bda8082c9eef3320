/** What a reader made of the columns of a file. */
export interface ColumnUse {
  /** As `--columns` would say it, such as `mean=avg_latency_us`. */
  used: readonly string[];
  unused: readonly string[];
}
