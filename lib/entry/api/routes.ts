import { Readable } from 'node:stream';
import { webStream } from '@/lib/core/http/web-stream';
import type { AnyRequest, Context } from './request';
import type { ApiRoute } from './route';
import { accountRoutes } from './routes/accounts';
import { alertRuleRoutes } from './routes/alert-rules';
import { alertRoutes } from './routes/alerts';
import { auditRoutes } from './routes/audit';
import { backupPolicyRoutes } from './routes/backup-policies';
import { backupRoutes } from './routes/backups';
import { channelRoutes } from './routes/channels';
import { clusterChangeRoutes } from './routes/cluster-changes';
import { clusterRoutes } from './routes/clusters';
import { configRoutes } from './routes/config';
import { configRepairRoutes } from './routes/config-repair';
import { connectionRoutes } from './routes/connections';
import { credentialRoutes } from './routes/credentials';
import { draftRoutes } from './routes/drafts';
import { healthRoutes } from './routes/health';
import { hostMaintenanceRoutes } from './routes/host-maintenance';
import { hostRoutes } from './routes/hosts';
import { incidentRoutes } from './routes/incidents';
import { jobOutputRoutes } from './routes/job-output';
import { logRoutes } from './routes/logs';
import { maintenanceRoutes } from './routes/maintenance';
import { offsiteRoutes } from './routes/offsite';
import { offsiteTargetRoutes } from './routes/offsite-targets';
import { openItemRoutes } from './routes/open-items';
import { operationRoutes } from './routes/operations';
import { packageRoutes } from './routes/packages';
import { pluginRoutes } from './routes/plugins';
import { replicaRoutes } from './routes/replicas';
import { reportRoutes } from './routes/reports';
import { runRoutes } from './routes/runs';
import { serverMoveRoutes } from './routes/server-move';
import { serviceRoutes } from './routes/services';
import { settingRoutes } from './routes/settings';
import { stateRoutes } from './routes/state';
import { streamRoutes } from './routes/streams';
import { supportRoutes } from './routes/support';
import { tableBackupRoutes } from './routes/table-backups';
import { takeOverRoutes } from './routes/take-over';
import { timePartitionRoutes } from './routes/time-partitions';
import { tokenRoutes } from './routes/token';
import { upgradeRoutes } from './routes/upgrades';
import { userRoutes } from './routes/users';
import { workRoutes } from './routes/work';

const unmoved: readonly ApiRoute[] = [
  ...tokenRoutes,
  ...clusterRoutes,
  ...draftRoutes,
  ...clusterChangeRoutes,
  ...stateRoutes,
  ...healthRoutes,
  ...logRoutes,
  ...replicaRoutes,
  ...timePartitionRoutes,
  ...serverMoveRoutes,
  ...pluginRoutes,
  ...configRoutes,
  ...operationRoutes,
  ...runRoutes,
  ...openItemRoutes,
  ...backupRoutes,
  ...tableBackupRoutes,
  ...offsiteRoutes,
  ...takeOverRoutes,
  ...hostRoutes,
  ...credentialRoutes,
  ...packageRoutes,
  ...upgradeRoutes,
  ...alertRoutes,
  ...incidentRoutes,
  ...backupPolicyRoutes,
  ...accountRoutes,
  ...alertRuleRoutes,
  ...channelRoutes,
  ...configRepairRoutes,
  ...connectionRoutes,
  ...maintenanceRoutes,
  ...offsiteTargetRoutes,
  ...reportRoutes,
  ...serviceRoutes,
  ...settingRoutes,
  ...hostMaintenanceRoutes,
  ...streamRoutes,
  ...supportRoutes,
  ...userRoutes,
  ...jobOutputRoutes,
  ...workRoutes,
  ...auditRoutes,
];

/** The routes that have no definition in `requests` yet. */
export const oldRoutes = unmoved.map(
  (old) =>
    ({
      ...old,
      input: old.body ?? old.query,
      output: old.response,
      audit: old.method === 'POST' && old.exempt !== 'reads' ? 'setting.configuration' : undefined,
      async run(input: Record<string, string>, actor: never, { http, once }: Context) {
        const inPath = ([name]: [string, unknown]) => old.path.includes(`{${name}}`);
        const params = Object.fromEntries(Object.entries(input).filter(inPath));
        const rest = Object.fromEntries(Object.entries(input).filter((each) => !inPath(each)));
        const result = await old.handle({ params, query: rest, body: rest, actor, once, request: http });
        return result instanceof Readable
          ? new Response(webStream(result), { headers: { 'Content-Type': `${old.download}` } })
          : result;
      },
    }) as AnyRequest & { id: string },
);
