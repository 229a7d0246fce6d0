const hex = (lane: number): string => (lane >>> 8).toString(16).padStart(6, '0');

/**
 * Returns 12 hex digits that stand for these facts, in any order. It detects a change and protects no secret, so it
 * needs no `node:crypto`, which pages lack.
 */
export function digestOf(facts: unknown[]): string {
  const text = facts
    .map((each) => JSON.stringify(each))
    .sort()
    .join('\n');
  let high = 1;
  let low = 2;
  for (let at = 0; at < text.length + 2; at++) {
    high = Math.imul(high ^ (high >>> 15) ^ text.charCodeAt(at), 0x85eb_ca6b);
    low = Math.imul(low ^ (low >>> 13) ^ text.charCodeAt(at), 0xc2b2_ae35);
  }
  return hex(high) + hex(low);
}
