import 'server-only';
import { registerChangeLock } from '@/lib/change-lock';
import { logger } from '@/lib/logger';
import { registerGuard } from '@/lib/runs/guards';
import { onShutdown } from '@/lib/shutdown';
import { singleton } from '@/lib/singleton';
import { directChangeLock } from './direct-changes';
import { changeGuard } from './guard';
import { processRequests } from './scheduler';

const TICK_MS = 5000;

/** Enforces change control and starts scheduled runs. Call once at boot, before anything can create a run. */
export function startChangeControl(): void {
  registerGuard(changeGuard);
  registerChangeLock(directChangeLock);
  singleton('change-control-job', () => {
    const tick = () =>
      processRequests().catch((err: unknown) =>
        logger().warn({ err }, 'scheduled runs could not be processed'),
      );
    const timer = setInterval(tick, TICK_MS).unref();
    onShutdown(() => clearInterval(timer));
    return timer;
  });
}
