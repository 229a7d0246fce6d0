type Route = `${'GET' | 'POST'} /${string}`;

/** The pages that remedies name, and where a script finds the same. */
export const pageRoutes = {
  accounts: ['GET /clusters/{clusterId}/accounts'],
  'alert-rules': ['GET /alert-rules'],
  audit: ['GET /audit'],
  'audit-forwarding': ['GET /settings/audit-forwarding'],
  'backup-policies': ['GET /clusters/{clusterId}/backup-policies'],
  'change-control': ['GET /clusters/{clusterId}/change-control'],
  channels: ['GET /channels'],
  clusters: ['GET /clusters'],
  compatibility: ['GET /clusters/{clusterId}/compatibility'],
  config: ['GET /clusters/{clusterId}/config'],
  connections: ['GET /connections'],
  credentials: ['GET /credentials'],
  data: ['GET /clusters/{clusterId}/time-partitions'],
  drift: ['GET /clusters/{clusterId}/config/drift'],
  health: ['GET /clusters/{clusterId}/health'],
  hosts: ['GET /hosts'],
  jobs: ['GET /clusters/{clusterId}/work'],
  'kept-tables': ['GET /clusters/{clusterId}/kept-tables'],
  licence: ['POST /clusters/{clusterId}/operations/licence/review'],
  'metadata-backups': ['GET /clusters/{clusterId}/backups'],
  move: ['GET /clusters/{clusterId}/move'],
  'offsite-copies': ['GET /offsite-copies'],
  'offsite-targets': ['GET /offsite-targets'],
  overview: ['GET /clusters/{clusterId}/status'],
  packages: ['GET /packages'],
  plugins: ['GET /clusters/{clusterId}/plugins'],
  replicas: ['GET /clusters/{clusterId}/replicas'],
  'restore-points': ['GET /clusters/{clusterId}/restore-points'],
  revisions: ['GET /clusters/{clusterId}/config/revisions'],
  runs: ['GET /runs'],
  scaling: ['POST /clusters/{clusterId}/operations/setup/review'],
  services: ['GET /clusters/{clusterId}/services', 'GET /clusters/{clusterId}/launchers'],
  settings: ['GET /settings/general'],
  streams: ['GET /clusters/{clusterId}/streams'],
  'take-over': ['POST /take-over/discover'],
  upgrade: ['GET /clusters/{clusterId}/upgrades'],
  users: ['GET /users'],
} satisfies Record<string, Route[]>;

export type Page = keyof typeof pageRoutes;

/**
 * Where a remedy is carried out. Fields may follow a route or an operation: `operation configure restart=rolling`.
 * `field` is one of the request that was just sent. A test checks the names against the OpenAPI document.
 */
export type RemedyTarget = `page ${Page}` | Route | `operation ${string}` | `field ${string}`;

/** A route's `kind` is its method. */
export function partsOf(target: RemedyTarget): { kind: string; name: string; fields: string[] } {
  const [kind = '', name = '', ...fields] = target.split(' ');
  return { kind, name, fields };
}

/** Returns each target once, with routes in place of pages. */
export function withoutPages(targets: RemedyTarget[]): RemedyTarget[] {
  const routes = targets.flatMap((target): RemedyTarget[] => {
    const { kind, name } = partsOf(target);
    // A stored remedy may name a page that this version no longer has.
    return kind === 'page' ? (pageRoutes[name as Page] ?? []) : [target];
  });
  return [...new Set(routes)];
}
