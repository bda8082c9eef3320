const SUCCEEDED =
  /^(true|yes|ok(ay)?|success(ful)?|succeeded|pass(ed)?|completed?|done|finished|valid|good)$/i;
const FAILED =
  /^(false|no|fail(ed|ure)?|err(or)?|timed?[-_ ]?out|abort(ed)?|crash(ed)?|killed|oom|dnf|invalid|cancell?ed)$/i;

export const meansSucceeded = (status: string): boolean => SUCCEEDED.test(status);

/** People also write these words in place of the numbers of a run. */
export const meansFailed = (status = ''): boolean => FAILED.test(status);

/** As the time of an outage, this means that service did not recover. */
export const INFINITE = /^\+?inf(inity)?$/i;
