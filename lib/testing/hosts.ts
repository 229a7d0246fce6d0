/** Returns `count` hosts for a cluster: P1 at 10.0.0.80, P2 at 10.0.0.81, and so on. */
export function hosts(count: number): { name: string; address: string }[] {
  return Array.from({ length: count }, (_, at) => ({ name: `P${at + 1}`, address: `10.0.0.${80 + at}` }));
}
