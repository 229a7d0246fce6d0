import 'server-only';
import pMap from 'p-map';
import { readDataState } from '@/lib/cluster/backup-files/data-state';
import type { BackupItem } from '@/lib/cluster/backup-files/manifest';
import {
  candidatesOf,
  chooseItems,
  isAlone,
  pathSettings,
  type Settings,
} from '@/lib/cluster/backup-files/server-items';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { dataRecords } from '@/lib/cluster/records/node-data';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { lastApplied } from '@/lib/cluster/revisions/store';
import { configView } from '@/lib/cluster/revisions/view';
import { isAppError } from '@/lib/core/errors/errors';
import { holdsData } from '@/lib/core/topology/roles';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { versionName } from '@/lib/inventory/packages/name';
import { db } from '@/lib/platform/db/client';
import { configValue } from '@/lib/protocols/dolphindb/dynamic-config';
import { type BackupPaths, clusterCfgOf, configuredIn, writtenIn } from './items';
import { type Clues, locateMetadata } from './locate-metadata';
import { hasTableFiles } from './search-host';
import { backupSettings } from './settings';

const ASK_MS = 5000;
const NODES_AT_ONCE = 20;

/** Undefined if the node does not answer. A setting that it does not report is left out. */
async function askNode(clusterId: string, node: NodeArgs): Promise<Settings | undefined> {
  const ask = async (): Promise<Settings> =>
    onNode(node, await consoleAccount(clusterId, [node]), ASK_MS, async (session) => {
      const reported: Settings = {};
      for (const name of pathSettings(node)) {
        const value = await configValue(session, name, { timeoutMs: ASK_MS }).catch(() => '');
        if (value) reported[name] = value;
      }
      return reported;
    });
  return ask().catch(() => undefined);
}

/** Returns the parts at their configured paths, for a host that cannot be searched. The backup fails unless they are there. */
const unsearched = (node: NodeArgs, { configured, reported, ha, restoring }: Clues): BackupItem[] =>
  chooseItems(candidatesOf(node, { ...configured, ...reported }, ha), []).map((item) =>
    restoring || item.kind === 'sysmgmt' ? item : { ...item, required: true },
  );

/**
 * Returns where a cluster's nodes keep their metadata, by asking them and searching their hosts. `skipped` has the
 * addresses of hosts to leave out. Throws BACKUP-METADATA-AMBIGUOUS. A standalone server's host must respond.
 */
export async function locateParts(
  cluster: ResolvedCluster,
  paths: BackupPaths,
  { restoring, skipped = [] }: Pick<Clues, 'restoring'> & { skipped?: string[] } = {},
): Promise<BackupItem[]> {
  const clusterCfg = clusterCfgOf(cluster.installations, paths);
  const nodes = cluster.installations
    .filter(({ address }) => !skipped.includes(address))
    .flatMap((at) => nodesIn(at).map((node) => ({ node, written: writtenIn(at, paths, clusterCfg) })))
    .filter(({ node }) => pathSettings(node).length > 0);
  const each = <T>(work: (one: (typeof nodes)[number], at: number) => Promise<T>): Promise<T[]> =>
    pMap(nodes, work, { concurrency: NODES_AT_ONCE });
  const [{ metadataDirs = [] }, records, reports] = await Promise.all([
    backupSettings(cluster.id),
    dataRecords(cluster.id),
    each(({ node }) => askNode(cluster.id, node)),
  ]);
  const state = reports.some(Boolean)
    ? await onLeaderOf(cluster, ASK_MS, readDataState).catch(() => undefined)
    : undefined;
  const hasDatabases = state && state.databases.length > 0;
  const anyTableFiles = async ({ node }: (typeof nodes)[number], at: number): Promise<boolean> => {
    const settings = { ...configuredIn(node, paths), ...reports[at] };
    if (!holdsData(node) || isAlone(node)) return false;
    return withHost(node.hostId, (conn) => hasTableFiles({ conn }, node, settings)).catch(() => false);
  };
  // Without a leader, only the data nodes' hosts show whether a controller must have a catalogue.
  const hasCatalogue = hasDatabases ?? (await each(anyTableFiles)).includes(true);
  const located = await each(({ node, written }, at) => {
    const own = metadataDirs.filter(({ alias }) => alias === node.alias);
    const clues: Clues = {
      configured: configuredIn(node, paths),
      reported: reports[at],
      named: Object.fromEntries(own.map(({ part, dir }) => [part, dir.replace(/\/$/, '')])),
      ha: paths.ha,
      hasDatabases: holdsData(node) ? hasDatabases : hasCatalogue,
      hasRun: records.some(({ alias, hostId, ran }) => alias === node.alias && hostId === node.hostId && ran),
      written,
      restoring,
    };
    return withHost(node.hostId, (conn) => locateMetadata({ conn }, node, clues)).catch((error: unknown) => {
      if (isAlone(node) || !isAppError(error) || error.code.startsWith('BACKUP-METADATA-')) throw error;
      return unsearched(node, clues);
    });
  });
  return located.flat();
}

/**
 * Returns the config files that determine a cluster's metadata paths, and the backup directory if one is set. Files
 * are read from the hosts and the Raft group; unreadable ones fall back to the last applied version. Throws
 * CONFIG-NOT-DEPLOYED and NOT-FOUND.
 */
export async function configuredPaths(clusterId: string): Promise<BackupPaths> {
  const [cluster, applied, { baseDir }] = await Promise.all([
    resolveCluster(clusterId),
    lastApplied(clusterId),
    backupSettings(clusterId),
  ]);
  const now = await configView(clusterId, { fresh: true }).catch(() => undefined);
  const documents = (now?.documents ?? applied.documents).filter(({ text }) => text !== '');
  const isOutdated = !now || now.documents.some(({ alias, source }) => alias && source === 'stored');
  return {
    ha: cluster.spec.ha,
    documents: documents.map(({ key, text }) => ({ key, text })),
    ...(isOutdated && { isOutdated }),
    ...(baseDir !== '' && { baseDir }),
  };
}

/** Like `configuredPaths`, with the parts of `locateParts`. Throws like both. */
export async function backupPaths(
  clusterId: string,
  how?: Parameters<typeof locateParts>[2],
): Promise<BackupPaths> {
  const [cluster, paths] = await Promise.all([resolveCluster(clusterId), configuredPaths(clusterId)]);
  if (cluster.installations.some(({ watchedOnly }) => watchedOnly)) return paths;
  return { ...paths, located: await locateParts(cluster, paths, how) };
}

/** Returns the cluster's version as recorded on backups; empty if unknown. */
export async function installedVersion(clusterId: string): Promise<string> {
  const { package: pkg } = await db().cluster.findUniqueOrThrow({
    where: { id: clusterId },
    select: { package: { select: { version: true, variant: true } } },
  });
  return pkg ? versionName(pkg) : '';
}
