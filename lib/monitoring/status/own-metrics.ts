import 'server-only';
import { Gauge, Registry } from 'prom-client';
import { deckVersion } from '@/lib/core/version';
import { isEngineOpen } from '@/lib/runs/engine';
import { backupsToKeep } from '@/server/database/backup.mjs';
import { ownState } from './own-state';

function addTime(register: Registry, name: string, help: string, at: Date): void {
  new Gauge({ name, help, registers: [register] }).set(Math.floor(at.getTime() / 1000));
}

/** Returns the metrics that every Deck has, whether it is active or not. */
function instanceMetrics(isActive: boolean): Registry {
  const { certificate } = ownState();
  const register = new Registry();
  const registers = [register];
  new Gauge({ name: 'deck_build_info', help: 'Version of Deck.', labelNames: ['version'], registers }).set(
    { version: deckVersion },
    1,
  );
  new Gauge({ name: 'deck_active', help: '1 on the active Deck, 0 on a standby.', registers }).set(
    Number(isActive),
  );
  if (certificate)
    addTime(
      register,
      'deck_tls_certificate_expiry_timestamp_seconds',
      'Expiry of the HTTPS certificate.',
      certificate.expires,
    );
  return register;
}

/** Returns a standby's metrics as Prometheus text. They need no database. */
export const standbyMetricsText = (): Promise<string> => instanceMetrics(false).metrics();

/** Returns Deck's version, last daily backup and certificate expiry as Prometheus text. */
export async function ownMetricsText(): Promise<string> {
  const register = instanceMetrics(isEngineOpen());
  // A rule cannot compare a series that is absent.
  const lastAt = ownState().backup.lastAt ?? (backupsToKeep() > 0 ? new Date(0) : undefined);
  if (lastAt)
    addTime(
      register,
      'deck_last_backup_timestamp_seconds',
      'Time of the last daily backup of Deck, or 0 if there is none.',
      lastAt,
    );
  return `${await register.metrics()}\n`;
}
