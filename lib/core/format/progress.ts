import type { Text } from '../text';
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

export function timeLeft(remainingMs: number): Text {
  const all = Math.max(1, Math.round(remainingMs / 60_000));
  const hours = Math.floor(all / 60);
  const minutes = all % 60;
  const time = (h: string, min: string): string =>
    [hours && `${hours} ${h}`, minutes && `${minutes} ${min}`].filter(Boolean).join(' ');
  return { en: `about ${time('h', 'min')} left`, zh: `预计还需 ${time('小时', '分钟')}` };
}
