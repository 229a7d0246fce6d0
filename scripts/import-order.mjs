// Import rules: a folder may import only from folders below it, and import cycles are forbidden.
import path from 'node:path';
import { isSource, textOf } from './own-files.mjs';

const within = (area, ...folders) => folders.map((folder) => `${area}/${folder}`);

/** Folders from the top down: each imports only from those after it. A file belongs to the deepest one that holds it. */
const ORDER = {
  lib: [
    'testing',
    'cli',
    'api',
    'page-data',
    'search',
    'audit-search',
    'manual',
    within('deck-recovery', 'standby', 'restore'),
    'data-migrations',
    within('health', 'reports', 'support'),
    'health',
    'health/inspection',
    // Facts flow upwards: from observations through checks and incidents to the evaluators and the delivery.
    'alerts',
    within('alerts', 'incidents', 'rules', 'checks', 'observe', 'events.ts', 'words.ts', 'severity.ts'),
    // Schedules start runs and save settings through change control, as a user does.
    'table-backups/policies',
    'change-control',
    'registry',
    'partitions',
    'table-backups',
    within('table-backups', 'offsite-storage', 'restore-points'),
    within('workspace', 'jobs', 'workload', 'data', 'query', 'accounts'),
    within('monitoring', 'last-known', 'streams', 'overview', 'outages', 'status', 'logs', 'probes'),
    'operations',
    'safety',
    within('cluster', 'permissions', 'observe', 'time-partitions', 'plugins', 'storage', 'backup-files'),
    within('cluster', 'workloads', 'rollout', 'revisions', 'compatibility', 'installations', 'records'),
    'runs',
    within('inventory', 'plugins', 'packages', 'licences', 'hosts'),
    within('identity', 'sign-in', 'tokens', 'auth'),
    within('platform', 'syslog', 'settings', 'audit', 'announcements', 'db', 'secrets'),
    within('protocols', 'dolphindb', 'ssh'),
    'state',
    within('core', 'format', 'scheduler', 'diagnosis', 'lint', 'topology', 'config', 'commands', 'i18n'),
    'core',
  ].flat(),
  components: [
    [
      'operations/scaling',
      'operations/take-over',
      'operations/deploy',
      'cluster',
      'health/reports',
      'health/support',
      'health',
      'workspace/workload',
      'monitoring/streams',
      'monitoring/overview',
      // Facts flow upwards: from observations through checks and incidents to the evaluators and the delivery.
      'alerts',
      within('alerts', 'incidents', 'rules', 'checks', 'observe', 'events.ts', 'words.ts', 'severity.ts'),
      'cluster/connections',
      'operations/metadata-backup',
      'table-backups/move',
      'table-backups/backup',
      'table-backups/restore',
      'table-backups/offsite',
      'operations/replicas',
      'change-control',
      'identity/sign-in',
      'identity/tokens',
      'workspace/own-accounts',
      'operations/upgrade',
      'operations/plugins',
      'cluster/compatibility',
      'workspace/jobs',
      'workspace/accounts',
      'workspace/data',
      'workspace/query',
    ],
    [
      'operations/cluster-actions',
      'inventory/hosts',
      'operations/licence',
      'operations/configure',
      'shell',
      'search',
      'runs',
      'monitoring/logs',
      'platform/settings',
      'inventory/packages',
    ],
    [
      'operations/review',
      'cluster/environment',
      'monitoring/picture',
      'monitoring/status',
      'platform/audit',
      'form',
      'ui',
    ],
  ].flat(),
};
const IMPORT = /(?:\bfrom\s+|\bimport\s*\(\s*|\bimport\s+)'([^']+)'/g;

/** Returns what each file imports, as `{ file: [file, …] }`. `read` returns the text of a file. */
export function importsOf(files, read) {
  const known = new Set(files);
  const found = (base) =>
    ['', '.ts', '.tsx', '/index.ts', '/index.tsx'].map((end) => base + end).find((name) => known.has(name));
  const target = (file, name) => {
    if (name.startsWith('@/')) return found(name.slice(2));
    return name.startsWith('.') ? found(path.join(path.dirname(file), name)) : undefined;
  };
  return Object.fromEntries(
    files.map((file) => [
      file,
      [...read(file).matchAll(IMPORT)].map(([, name]) => target(file, name)).filter(Boolean),
    ]),
  );
}

/** Returns the position in `ORDER` of the deepest folder that holds the file, or -1. */
function levelOf(file) {
  const [top, ...rest] = file.split('/');
  const levels = [2, 1].map((depth) => ORDER[top].indexOf(rest.slice(0, depth).join('/')));
  return levels.find((level) => level >= 0) ?? -1;
}

function upwards(from, to) {
  const [top] = from.split('/');
  return top in ORDER && to.startsWith(`${top}/`) && levelOf(to) < levelOf(from);
}

/** Returns one import cycle that leads back to `file`, if there is one. */
function findCycle(file, imports) {
  const before = new Map([[file, undefined]]);
  for (const name of before.keys()) {
    for (const next of imports[name]) {
      if (next === file) {
        const chain = [file];
        for (let at = name; at !== undefined; at = before.get(at)) chain.unshift(at);
        return chain;
      }
      if (!before.has(next)) before.set(next, name);
    }
  }
  return undefined;
}

/** Returns one line for each upward import, each folder missing from `ORDER`, and each cycle. */
export function orderFaults(imports) {
  const pairs = Object.entries(imports).flatMap(([from, all]) => all.map((to) => [from, to]));
  const up = pairs
    .filter(([from, to]) => upwards(from, to))
    .map(([from, to]) => `${from}: ${to} is above it (scripts/import-order.mjs)`);
  const unlisted = Object.keys(imports).filter((file) => file.split('/')[0] in ORDER && levelOf(file) < 0);
  const unlistedFolders = [...new Set(unlisted.map((file) => path.dirname(file)))].map(
    (folder) => `${folder} is not listed in scripts/import-order.mjs`,
  );
  const seen = new Set();
  const cycles = Object.keys(imports).flatMap((file) => {
    const chain = seen.has(file) ? undefined : findCycle(file, imports);
    for (const name of chain ?? []) seen.add(name);
    return chain ? [`import cycle: ${chain.join(' → ')}`] : [];
  });
  return [...up, ...unlistedFolders, ...cycles];
}

/** Returns the import violations in these files. Tests may import anything. */
export function importFaults(files) {
  return orderFaults(importsOf(files.filter(isSource), textOf));
}
