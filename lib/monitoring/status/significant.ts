const POWERS = Array.from({ length: 23 }, (_, exponent) => Number(`1e${exponent}`));

/** Rounds to a number of significant digits. Several times as fast as `toPrecision`, and it runs for every metric of every node. */
export function significant(value: number, digits: number): number {
  if (value === 0) return 0;
  const shift = digits - 1 - Math.floor(Math.log10(Math.abs(value)));
  // Larger powers of ten are not exact.
  if (!(Math.abs(shift) <= 22)) return Number(value.toPrecision(digits));
  const scale = POWERS[Math.abs(shift)] as number;
  return shift < 0 ? Math.round(value / scale) * scale : Math.round(value * scale) / scale;
}
