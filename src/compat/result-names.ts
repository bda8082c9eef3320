const RESULT_WORDS =
  /(^|_)(mean|avg|average|median|throughput|errors?|errs?|failed|fails?|failures|usage|util|utilization|used|success_rate)(_|$)/;

/** 0.5.0 left out a column with such a name. So that its tables still need no option, the column raises no question unless it looks like a sweep. */
export const wasTakenForResult = (plainName: string): boolean => RESULT_WORDS.test(plainName);
