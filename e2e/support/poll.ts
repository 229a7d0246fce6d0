const intervalMs = 100;
/** Backs off after slow polls, so that commands on hosts use at most half of the CPU. */
const pauseAfter = (tookMs: number, waitedMs: number) =>
  Math.max(intervalMs, 2 * tookMs, Math.min(waitedMs / 8, 1000));
/** Only catches hangs. No test should hit this timeout, however busy the machine is. */
const TIMEOUT_MS = 12 * 60_000;

/** Polls until `ask` returns something other than undefined or false. Throws with the last failure on timeout. */
export async function until<T>(
  what: string,
  ask: () => T | undefined | false | Promise<T | undefined | false>,
  withinMs = TIMEOUT_MS,
): Promise<T> {
  const began = Date.now();
  let last: unknown;
  for (;;) {
    const asked = Date.now();
    try {
      const found = await ask();
      if (found !== undefined && found !== false) return found;
    } catch (error) {
      last = error;
    }
    if (Date.now() > began + withinMs) {
      throw new Error(`Not within ${withinMs} ms: ${what}${last ? ` (${last})` : ''}`);
    }
    await new Promise((resolve) => setTimeout(resolve, pauseAfter(Date.now() - asked, Date.now() - began)));
  }
}
