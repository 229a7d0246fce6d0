const minutes = [1, 5, 15, 60];

/** Returns the delay in ms before retrying a delivery that has failed this many times, or undefined to give up. */
export function retryAfterMs(failures: number): number | undefined {
  const wait = minutes[failures - 1];
  return wait === undefined ? undefined : wait * 60_000;
}
