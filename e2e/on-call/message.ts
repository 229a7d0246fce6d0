// Reads a chat message as a person would.
import type { Access } from './record';

interface Reading {
  isCritical: boolean;
  isAllClear: boolean;
  isReminder: boolean;
  /** What its opening says that clients cannot do, or not always. */
  failing: Access[];
  isPossibleOutage: boolean;
}

export function readMessage(text: string): Reading {
  const headlines = text
    .toLowerCase()
    .split('\n')
    .filter((line) => /^\[(critical|warning|info|resolved)/.test(line));
  const open = headlines.filter((line) => !line.startsWith('[resolved]'));
  const claims = open
    .map((line) => line.split(' · ')[0]?.match(/(reads and writes|reads|writes) fail/g))
    .join();
  return {
    isCritical: open.some((line) => line.startsWith('[critical')),
    isAllClear: headlines.length > 0 && open.length === 0,
    isReminder: open.length > 0 && open.every((line) => line.includes('not acknowledged]')),
    isPossibleOutage: open.some((line) => line.includes('] possible outage')),
    failing: (['reads', 'writes'] as const).filter((access) => claims.includes(access)),
  };
}
