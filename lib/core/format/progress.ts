import { formatBytes } from './units';

interface Count {
  done: number;
  /** 0 if it is not known. */
  total: number;
  unit: string;
  /** Units per second. */
  rate?: number;
}

export function formatProgress({ done, total, unit, rate }: Count): string {
  if (unit !== 'bytes') return total > 0 ? `${done} / ${total}` : `${done}`;
  const amount = total > 0 ? `${formatBytes(done)} / ${formatBytes(total)}` : formatBytes(done);
  return rate ? `${amount} · ${formatBytes(rate)}/s` : amount;
}
