/** Like `Promise.all`, but waits for all, so that nothing is still being made when the caller cleans up. */
export async function allOrFirstError<T>(work: readonly Promise<T>[]): Promise<T[]> {
  await Promise.allSettled(work);
  return Promise.all(work);
}
