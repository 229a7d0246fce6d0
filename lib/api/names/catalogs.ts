import 'server-only';
import { openUpgradeOf } from '@/lib/cluster/records/open-upgrade';
import { type Access, can, visibleClusters } from '@/lib/core/access/access';
import type { RoleName } from '@/lib/core/access/roles';
import type { Text } from '@/lib/core/text';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { usableHosts, visibleHosts } from '@/lib/inventory/hosts/visible';
import { listLicences } from '@/lib/inventory/licences/licences';
import { versionName } from '@/lib/inventory/packages/name';
import { listPackages } from '@/lib/inventory/packages/packages';
import { listPluginFiles } from '@/lib/inventory/plugins/store';
import { db } from '@/lib/platform/db/client';
import { listTargetNames } from '@/lib/table-backups/offsite-storage/targets';
import { hostNoun, type Named } from './select';

/** Who asks, and about which cluster. The caller has already checked the role on that cluster. */
export interface NameScope {
  access: Access;
  clusterId?: string | undefined;
}

/** One kind of thing with names. `list` returns only what the caller may see, so errors can quote it. */
export interface Catalog {
  /** The path parameters, query parameters and body fields that refer to it. */
  fields: RegExp;
  noun: Text;
  list(scope: NameScope): Promise<Named[]>;
}

const byName = { select: { id: true, name: true }, orderBy: { name: 'asc' } } as const;

const forDeckRole =
  (role: RoleName, list: () => Promise<Named[]>): Catalog['list'] =>
  async ({ access }) =>
    can(access, role) ? list() : [];

async function listHosts({ access, clusterId }: NameScope): Promise<Named[]> {
  const usable = clusterId ? (await usableHosts(access, clusterId)).map(({ id }) => id) : undefined;
  const rows = await db().host.findMany({
    where: usable ? { id: { in: usable } } : visibleHosts(access),
    select: { id: true, name: true, address: true, port: true, nodeAddress: true },
    orderBy: { name: 'asc' },
  });
  const cluster = await db().cluster.findUnique({
    where: { id: clusterId ?? '' },
    select: { spec: true, hosts: { select: { hostId: true, nodeAddress: true } } },
  });
  const inSpec = ClusterSpec.safeParse(cluster?.spec).data?.hosts ?? [];
  return rows.map(({ id, name, address: ssh, port, nodeAddress }) => {
    const member = cluster?.hosts.find(({ hostId }) => hostId === id);
    const address = member?.nodeAddress ?? nodeAddress ?? ssh;
    const isOwn = member !== undefined;
    const key = inSpec.find((host) => isOwn && host.address === address && host.name !== address)?.name;
    return { id, name, address, isOwn, key, also: [address, ssh, `${ssh}:${port}`] };
  });
}

export const hostCatalog: Catalog = {
  fields: /^(hostIds?|viaId|ids)$/,
  noun: hostNoun,
  list: listHosts,
};

export const upgradeCatalog: Catalog = {
  fields: /^upgradeId$/,
  noun: { en: 'open upgrade', zh: '未结束的升级' },
  async list({ clusterId = '' }) {
    const open = await openUpgradeOf(clusterId);
    if (!open) return [];
    const name = versionName({ version: open.toVersion, variant: open.toVariant });
    return [{ id: open.id, name, also: [open.toVersion] }];
  },
};

export const catalogs: Catalog[] = [
  hostCatalog,
  upgradeCatalog,
  {
    fields: /^(clusters|clusterIds?|\w+ClusterId|draftId)$/,
    noun: { en: 'cluster', zh: '集群' },
    list: ({ access }) => db().cluster.findMany({ ...byName, where: { id: visibleClusters(access) } }),
  },
  {
    fields: /^(packageId|licencePackageId)$/,
    noun: { en: 'package', zh: '安装包' },
    list: async ({ access }) =>
      (await listPackages(access)).map((each) => ({
        id: each.id,
        name: each.fileName,
        also: [versionName(each), `V${versionName(each)}`],
        detail: `${versionName(each)}, ${each.source}`,
      })),
  },
  {
    fields: /^licenceId$/,
    noun: { en: 'licence', zh: '许可证' },
    list: async ({ access }) =>
      (await listLicences(access)).map(({ id, fileName, client, expiration }) => ({
        id,
        name: fileName,
        also: [client],
        detail: `${client}, ${expiration}`,
      })),
  },
  {
    fields: /^policyId$/,
    noun: { en: 'backup policy', zh: '备份策略' },
    list: ({ clusterId = '' }) => db().backupPolicy.findMany({ ...byName, where: { clusterId } }),
  },
  {
    fields: /^(targetId|offsiteTargetId)$/,
    noun: { en: 'off-site target', zh: '异地存储' },
    list: (scope) =>
      scope.clusterId
        ? listTargetNames(scope.clusterId)
        : forDeckRole('administrator', () => db().offsiteTarget.findMany(byName))(scope),
  },
  {
    fields: /^fileId$/,
    noun: { en: 'plugin, module or script', zh: '插件、模块或脚本' },
    list: async ({ clusterId = '' }) =>
      (await listPluginFiles(clusterId)).map(({ id, name, fileName, createdAt }) => ({
        id,
        name: fileName,
        also: [name],
        detail: createdAt,
      })),
  },
  {
    fields: /^credentialId$/,
    noun: { en: 'credential', zh: '凭据' },
    list: forDeckRole('operator', () => db().credential.findMany(byName)),
  },
  {
    fields: /^channelIds?$/,
    noun: { en: 'channel', zh: '通知渠道' },
    list: forDeckRole('viewer', () => db().alertChannel.findMany(byName)),
  },
  {
    fields: /^patternId$/,
    noun: { en: 'log pattern', zh: '日志规则' },
    list: forDeckRole('viewer', () => db().logPattern.findMany(byName)),
  },
  {
    fields: /^userId$/,
    noun: { en: 'user', zh: '用户' },
    list: forDeckRole('administrator', async () => {
      const users = await db().user.findMany({
        select: { id: true, username: true },
        orderBy: { id: 'asc' },
      });
      return users.map(({ id, username }) => ({ id, name: username ?? id }));
    }),
  },
];
