const SUCCEEDED = /^(true|yes|ok|success|succeeded|pass(ed)?|completed?|done)$/i;
const FAILED = /^(false|no|fail(ed|ure)?|error|time-?out|aborted|crashed|oom|dnf)$/i;

/** Whether a column says which runs succeeded. */
export function isStatusColumn(heading: string, values: readonly string[]): boolean {
  const isNamed = /^(success|succeeded|ok|status|outcome|result|completed|valid)$/i.test(heading);
  return (
    isNamed &&
    values.some((value) => SUCCEEDED.test(value)) &&
    values.every((value) => SUCCEEDED.test(value) || FAILED.test(value))
  );
}

/** People also write these words in place of the numbers of a run. */
export const meansFailed = (status = ''): boolean => FAILED.test(status);

/** As the time of an outage, this means that service did not recover. */
export const INFINITE = /^\+?inf(inity)?$/i;
