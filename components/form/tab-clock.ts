let last = { wall: Date.now(), steady: performance.now() };
let elapsed = last.steady;

/** Returns the ms since the tab was loaded. Unlike `Date`, it never goes back; unlike `performance`, it counts sleep. */
export function tabTime(): number {
  const now = { wall: Date.now(), steady: performance.now() };
  elapsed += Math.max(now.wall - last.wall, now.steady - last.steady);
  last = now;
  return elapsed;
}
