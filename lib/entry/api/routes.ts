import type { ApiRoute } from './route';
import { alertRoutes } from './routes/alerts';
import { auditRoutes } from './routes/audit';
import { backupPolicyRoutes } from './routes/backup-policies';
import { backupRoutes } from './routes/backups';
import { clusterRoutes } from './routes/clusters';
import { configRoutes } from './routes/config';
import { healthRoutes } from './routes/health';
import { inventoryRoutes } from './routes/inventory';
import { offsiteRoutes } from './routes/offsite';
import { operationRoutes } from './routes/operations';
import { pluginRoutes } from './routes/plugins';
import { replicaRoutes } from './routes/replicas';
import { requestRoutes } from './routes/requests';
import { runRoutes } from './routes/runs';
import { serverMoveRoutes } from './routes/server-move';
import { tableBackupRoutes } from './routes/table-backups';
import { tokenRoutes } from './routes/token';

/** Every route of /api/v1 except the public /openapi.json. */
export const apiRoutes: readonly ApiRoute[] = [
  ...tokenRoutes,
  ...clusterRoutes,
  ...healthRoutes,
  ...replicaRoutes,
  ...serverMoveRoutes,
  ...pluginRoutes,
  ...configRoutes,
  ...operationRoutes,
  ...runRoutes,
  ...requestRoutes,
  ...backupRoutes,
  ...tableBackupRoutes,
  ...offsiteRoutes,
  ...inventoryRoutes,
  ...alertRoutes,
  ...backupPolicyRoutes,
  ...auditRoutes,
];
