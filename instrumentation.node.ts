import { startAlerts } from '@/lib/alerts/boot';
import { startAuditIndex } from '@/lib/audit-search/search-index';
import { startChangeControl } from '@/lib/change-control/boot';
import { startCompatibilityJob } from '@/lib/cluster/compatibility/job';
import { startPortVerifier } from '@/lib/cluster/installations/sessions/verify-port-owner';
import { startLoginGuard } from '@/lib/cluster/records/rejected-logins';
import { startNodePolicies } from '@/lib/cluster/records/session-policies';
import { startConfigurationJob } from '@/lib/cluster/revisions/job';
import { finishLogins } from '@/lib/core/access/login-guard';
import { dataPath, settingFaults } from '@/lib/core/env';
import { isAppError, isDatabaseUnreachable } from '@/lib/core/errors/errors';
import { logger } from '@/lib/core/logger';
import { deckVersion } from '@/lib/core/version';
import { migrateStored } from '@/lib/data-migrations/migrate';
import { startRestoreReminder } from '@/lib/deck-recovery/restore/job';
import { announceFailover } from '@/lib/deck-recovery/standby/announce-failover';
import { startDatabaseWatch } from '@/lib/deck-recovery/standby/database-outage';
import { becomeActive, type Term } from '@/lib/deck-recovery/standby/election';
import { startHeartbeat } from '@/lib/deck-recovery/standby/heartbeat';
import { startHealthChecks } from '@/lib/health/boot';
import { startReports } from '@/lib/health/reports/boot';
import { nameCookies } from '@/lib/identity/auth/session-cookie';
import { announceSetupToken } from '@/lib/identity/auth/setup-token';
import { startUserChecks } from '@/lib/identity/sign-in/check-users';
import { clockHold, differingHostTime } from '@/lib/inventory/hosts/clocks';
import { keepHostConnections } from '@/lib/inventory/hosts/connections';
import { startNodePorts } from '@/lib/inventory/hosts/node-ports';
import { clearPartialUploads } from '@/lib/inventory/packages/receive';
import { startStatus } from '@/lib/monitoring/status/manager';
import { onStatusChange, statusOf, statusSummaries } from '@/lib/monitoring/status/status';
import { startStreams } from '@/lib/monitoring/streams/job';
import { startRestoreWatch } from '@/lib/operations/metadata-backup/reader';
import { startReplicaJob } from '@/lib/operations/replicas/health/job';
import { refuseOtherKey } from '@/lib/platform/db/check-key';
import { db } from '@/lib/platform/db/client';
import { startDailyBackup } from '@/lib/platform/db/daily-backup';
import { isSharedDatabase } from '@/lib/platform/db/postgresql/lease-store';
import { sealStored } from '@/lib/platform/db/seal-stored';
import { keepSteadyTime } from '@/lib/platform/db/steady-clock';
import { noteHttpsDefault } from '@/lib/platform/settings/https-default';
import { startAuditForwarding } from '@/lib/platform/syslog/forward';
import { registerOperations } from '@/lib/registry/register';
import { startEngine } from '@/lib/runs/boot';
import { stopEngine } from '@/lib/runs/shutdown';
import { startLostHostsJob } from '@/lib/table-backups/lost-hosts/lapse';
import { startProtection } from '@/lib/table-backups/policies/scheduler';
import { startWithdrawalJob } from '@/lib/workspace/accounts/owed-job';
import { lockDirectory } from '@/server/database/lock.mjs';
import { RESTART_CODE } from '@/server/supervise.mjs';
import { wireSources } from './lib/operations/shared/sources';
import { startGuardListJob } from './lib/safety/next-start/guard-list-job';

const graceMs = 8000;

function exitOnSignals(term: Term | undefined): void {
  for (const signal of ['SIGTERM', 'SIGINT'] as const) {
    process.once(signal, async () => {
      logger().info({ signal }, 'stopping');
      await stopEngine({ graceMs }).catch((err: unknown) =>
        logger().error({ err }, 'stopping the engine failed'),
      );
      await finishLogins();
      await term?.release();
      process.exit(0);
    });
  }
}

/** Without server/front.mjs in front of Next, other sites could send requests as the signed-in user. */
function requireFront(): void {
  if (!('deckFront' in globalThis))
    throw new Error('Start Deck with `npm start`: Next must run behind the front server.');
}

/** The logger itself needs valid settings. */
function requireSettings(): void {
  const faults = settingFaults();
  for (const fault of faults) console.error(`deck: ${fault}`);
  if (faults.length > 0) process.exit(1);
}

async function initialize(): Promise<void> {
  requireFront();
  lockDirectory(dataPath());
  const term = isSharedDatabase() ? await becomeActive() : undefined;
  await refuseOtherKey();
  await keepSteadyTime(await term?.now());
  await sealStored();
  await migrateStored();
  await nameCookies();
  if (process.env.DECK_TLS_CERT) await noteHttpsDefault(db());
  await clearPartialUploads();
  wireSources();
  await startLoginGuard();
  startNodePolicies();
  keepHostConnections();
  startNodePorts();
  startPortVerifier();
  registerOperations();
  const interrupted = await startEngine();
  if (term) await announceFailover(term, interrupted.length);
  startChangeControl();
  await startStatus();
  startStreams();
  const clusterIds = () => statusSummaries().map(({ clusterId }) => clusterId);
  await startAlerts({ clusterIds, statusOf, onStatusChange });
  startDatabaseWatch();
  startConfigurationJob();
  startCompatibilityJob();
  startGuardListJob();
  const withLeader = () => statusSummaries().flatMap(({ clusterId, leader }) => (leader ? [clusterId] : []));
  startReplicaJob(withLeader);
  startWithdrawalJob(withLeader);
  startProtection();
  startLostHostsJob();
  startRestoreWatch();
  startHealthChecks(clusterIds);
  startReports();
  startDailyBackup({ clockHold, differingHostTime });
  startRestoreReminder();
  startAuditForwarding();
  startAuditIndex();
  startUserChecks();
  await announceSetupToken();
  exitOnSignals(term);
  term?.open();
  startHeartbeat();
}

/** Initializes what actions depend on, then the run engine, which cleans up interrupted runs. Exits the process on failure. */
export async function boot(): Promise<void> {
  requireSettings();
  try {
    await initialize();
    logger().info({ version: deckVersion }, 'Deck is ready');
  } catch (err) {
    if (isAppError(err))
      logger().fatal({ code: err.code }, `Deck cannot start: ${err.text.en} / ${err.text.zh}`);
    else logger().fatal({ err }, 'Deck cannot start');
    process.exit(isDatabaseUnreachable(err) ? RESTART_CODE : 1);
  }
}
