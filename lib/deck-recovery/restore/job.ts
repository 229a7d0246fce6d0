import 'server-only';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { announceHold } from './confirm';

/** Starts announcing an unconfirmed restore. */
export function startRestoreReminder(): void {
  startJob({
    name: 'restore-reminder',
    title: { en: 'Report an unconfirmed restore of Deck', zh: '提醒确认 Deck 的恢复' },
    firstMs: 0,
    everyMs: 3_600_000,
    run: () => announceHold(),
  });
}
