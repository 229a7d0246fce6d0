import type { AnyRequest } from './request';
import { accounts } from './requests/accounts';
import { alertRules } from './requests/alert-rules';
import { alerts } from './requests/alerts';
import { approvals } from './requests/approvals';
import { audit } from './requests/audit';
import { backupPolicies } from './requests/backup-policies';
import { backups } from './requests/backups';
import { changeControl } from './requests/change-control';
import { channels } from './requests/channels';
import { clusters } from './requests/clusters';
import { config } from './requests/config';
import { configCompare } from './requests/config-compare';
import { configRepair } from './requests/config-repair';
import { connect } from './requests/connect';
import { connections } from './requests/connections';
import { credentials } from './requests/credentials';
import { data } from './requests/data';
import { drafts } from './requests/drafts';
import { environment } from './requests/environment';
import { health } from './requests/health';
import { help } from './requests/help';
import { hostChecks } from './requests/host-checks';
import { hostMaintenanceRequests } from './requests/host-maintenance';
import { hosts } from './requests/hosts';
import { live } from './requests/live';
import { logs } from './requests/logs';
import { maintenance } from './requests/maintenance';
import { offsiteCopies } from './requests/offsite-copies';
import { offsiteTargets } from './requests/offsite-targets';
import { operationRoutes, operations } from './requests/operations';
import { packages } from './requests/packages';
import { plugins } from './requests/plugins';
import { query } from './requests/query';
import { reports } from './requests/reports';
import { runControl } from './requests/run-control';
import { runs } from './requests/runs';
import { scaling } from './requests/scaling';
import { serverMove } from './requests/server-move';
import { services } from './requests/services';
import { settings } from './requests/settings';
import { signIn } from './requests/sign-in';
import { silences } from './requests/silences';
import { specs } from './requests/specs';
import { clusterState } from './requests/state';
import { clusterStatus } from './requests/status';
import { streams } from './requests/streams';
import { support } from './requests/support';
import { tableBackups } from './requests/table-backups';
import { takeOverRequests } from './requests/take-over';
import { timePartitions } from './requests/time-partitions';
import { tokens } from './requests/tokens';
import { users } from './requests/users';
import { work } from './requests/work';
import { workload } from './requests/workload';
import { about } from './subjects';

/** Every request by name. The name is also the operationId in the OpenAPI document, on which generated clients depend. */
const requests = {
  ...about(['audit'], audit),
  ...about([], help),
  ...about([], live),
  ...about([], logs),
  ...about(['data'], timePartitions),
  ...about(['data'], data),
  ...about([], workload),
  ...about(['data'], work),
  ...about(['data'], streams),
  ...about(['clusters', 'backups'], serverMove),
  ...about(['backups'], offsiteTargets),
  ...about(['backups'], offsiteCopies),
  ...about(['backups'], tableBackups),
  ...about(['backups'], backupPolicies),
  ...about(['backups'], backups),
  ...about(['alerts'], channels),
  ...about(['alerts'], alertRules),
  ...about(['alerts'], alerts),
  ...about(['data', 'accounts'], query),
  ...about(['accounts'], accounts),
  ...about(['clusters', 'runs'], clusterState),
  ...about(['clusters', 'config'], connect),
  ...about(['config'], config),
  ...about(['config'], configCompare),
  ...about(['config'], configRepair),
  ...about(['runs'], operations),
  ...about(['runs'], runs),
  ...about(['runs'], runControl),
  ...about(['clusters'], services),
  ...about(['clusters', 'hosts'], scaling),
  ...about(['clusters', 'runs'], maintenance),
  ...about(['alerts'], silences),
  ...about(['hosts'], hosts),
  ...about(['hosts'], hostChecks),
  ...about(['hosts'], credentials),
  ...about(['clusters', 'hosts'], connections),
  ...about(['hosts', 'runs'], hostMaintenanceRequests),
  ...about(['packages'], packages),
  ...about(['packages'], plugins),
  ...about(['clusters'], takeOverRequests),
  ...about(['clusters'], drafts),
  ...about(['clusters'], environment),
  ...about(['clusters'], specs),
  ...about(['clusters'], clusters),
  ...about(['clusters'], clusterStatus),
  ...about(['users'], signIn),
  ...about(['health'], support),
  ...about(['health'], reports),
  ...about(['health'], health),
  ...about(['users'], tokens),
  ...about(['settings'], settings),
  ...about(['users'], users),
  ...about(['approvals'], approvals),
  ...about(['approvals'], changeControl),
};

type Requests = typeof requests;
type TypesOf<N extends RequestName> = NonNullable<Requests[N]['types']>;

export type RequestName = keyof Requests;
/** The requests that replace a value, and so need its version. */
export type SaveName = { [N in RequestName]: [Replaced<N>] extends [never] ? never : N }[RequestName];
export type InputOf<N extends RequestName> = TypesOf<N>['input'];
export type ResultOf<N extends RequestName> = TypesOf<N>['result'];
export type Replaced<N extends RequestName> = TypesOf<N>['replaced'];

export const allRequests: ReadonlyMap<string, AnyRequest> = new Map<string, AnyRequest>([
  ...Object.entries<AnyRequest>(requests),
  ...operationRoutes,
]);

export const requestNamed = (name: string): AnyRequest | undefined => allRequests.get(name);

export type ApiRoute = AnyRequest & { id: string; path: string };

/** Every route of /api/v1 except the public /openapi.json. */
export const apiRoutes: readonly ApiRoute[] = [...allRequests].flatMap(([id, request]) => {
  const { path, also } = request;
  if (path === undefined) return [];
  return [{ ...request, id, path }, ...(also ? [{ ...request, ...also, also: { ...also, path } }] : [])];
});
