/**
 * Runs a handover beside the run. A handover can take seconds in which clients already wait, and the fault must count from its beginning.
 * Its error is thrown by `check`, so that a measurement records it as the reason why the fault has no evidence.
 */
export function backgroundHandOver() {
  let failure: unknown;
  let work: Promise<void> = Promise.resolve();
  return {
    begin(handOver: () => Promise<void>): void {
      failure = undefined;
      work = handOver().catch((error) => {
        failure = error;
      });
    },
    check(): void {
      if (failure) throw failure;
    },
    /** Waits for the end of the handover, and returns whether it has succeeded. */
    hasSucceeded: (): Promise<boolean> => work.then(() => !failure),
  };
}
