import 'server-only';
import { posix } from 'node:path';
import { type Access, can, notVisible, requireOn } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { neighboursOf, usableHosts } from '@/lib/inventory/hosts/visible';
import { db } from '@/lib/platform/db/client';
import type { RunPolicy } from '@/lib/runs/policy';

/** Returns every string in a JSON value with the name of its field. */
function stringsIn(value: unknown, field = ''): [field: string, text: string][] {
  if (typeof value === 'string') return [[field, value]];
  if (Array.isArray(value)) return value.flatMap((item) => stringsIn(item, field));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, item]) => stringsIn(item, name));
}

const FREE_TEXT = /^(note|reason|key)$|password|secret/i;
const climbs = (path: string) => path.split('/').includes('..');

/** Returns the paths in a value that can leave an installation: absolute ones and those with `..`. Comments are skipped. */
function pathsIn(value: unknown): string[] {
  return stringsIn(value)
    .filter(([field]) => !FREE_TEXT.test(field))
    .flatMap(([, text]) => text.replace(/^[ \t]*(#|\/\/).*/gm, '').split(/[\s=,;"']+/))
    .filter((word) => word.startsWith('/') || climbs(word));
}

const contains = (outer: string, inner: string) => `${inner}/`.startsWith(outer === '/' ? '/' : `${outer}/`);

/** Returns a path for each node, with `<ALIAS>` replaced. */
const expanded = (path: string, aliases: string[]) =>
  (/<ALIAS>/i.test(path) ? aliases.map((alias) => path.replace(/<ALIAS>/gi, alias)) : [path]).map((each) =>
    posix.resolve('/', each),
  );

async function readClusters(ids: string[]) {
  const clusters = await db().cluster.findMany({
    where: { id: { in: ids } },
    select: {
      id: true,
      spec: true,
      installations: { select: { dir: true, places: true } },
      backupPolicies: { select: { directory: true } },
    },
    orderBy: { id: 'asc' },
  });
  return clusters.map(({ id, ...stored }) => ({
    id,
    aliases: ClusterSpec.safeParse(stored.spec).data?.nodes.map(({ alias }) => alias) ?? [],
    paths: pathsIn(stored),
  }));
}

const foreignPath = (path: string) =>
  new AppError('ACCESS-PATH', {
    en: `You cannot use the path ${path}, because it may overlap a path that another cluster uses on the same host.`,
    zh: `不能使用路径 ${path}：它可能与同一主机上其他集群的文件重叠。`,
    remedy: {
      en: 'Choose an absolute path that only this cluster uses, or ask an operator with access to all clusters to make the change.',
      zh: '请改用仅本集群使用的绝对路径，或请具有所有集群权限的操作员修改。',
    },
  });

const needsAllClusters = () =>
  new AppError('ACCESS-SHELL', {
    en: 'Start and stop commands run in a shell on the hosts, so a role on this cluster alone is not enough to change them.',
    zh: '启停命令会在主机的 shell 中执行，因此仅有本集群的角色不足以修改它们。',
    remedy: {
      en: 'Ask an administrator, or an operator with access to all clusters, to make the change.',
      zh: '请联系管理员或具有所有集群权限的操作员修改。',
    },
  });

async function requireOwnPaths(
  access: Access,
  input: { clusterId: string },
  hostIds: string[],
): Promise<void> {
  const wanted = new Set(pathsIn(input));
  if (wanted.size === 0) return;
  const clusters = await readClusters(await neighboursOf(input.clusterId, hostIds));
  const own = clusters.find(({ id }) => id === input.clusterId);
  if (!own) return;
  const theirs = clusters
    .filter(({ id }) => !can(access, 'operator', id))
    .flatMap(({ paths, aliases }) =>
      paths.filter((path) => path.startsWith('/')).flatMap((path) => expanded(path, aliases)),
    );
  if (theirs.length === 0) return;
  const added = stringsIn(input).flatMap(([field, text]) => (field === 'alias' ? [text] : []));
  const overlaps = (path: string) => theirs.some((other) => contains(other, path) || contains(path, other));
  // A path that the cluster already uses stays allowed, unless a new node's alias expands it to a new location.
  for (const path of new Set([...wanted, ...own.paths])) {
    const isNew = !own.paths.includes(path);
    if (!isNew && !/<ALIAS>/i.test(path)) continue;
    const aliases = isNew ? [...own.aliases, ...added] : added;
    if ((isNew && climbs(path)) || expanded(path, aliases).some(overlaps)) throw foreignPath(path);
  }
}

/**
 * Keeps a change to one cluster away from the clusters that the user cannot operate. It inspects the whole input, so it
 * covers new operations too: fields named like `clusterId`, `hostId`, `host` and `address`, and paths in any text.
 * Throws NOT-FOUND for a host that the user may not use, ACCESS-PATH and ACCESS-SHELL.
 */
export async function requireReach(
  access: Access,
  input: { clusterId: string },
  { shellAccess, policy }: { shellAccess?: true; policy?: RunPolicy } = {},
): Promise<void> {
  if (policy?.role) requireOn(access, policy.role, input.clusterId);
  if (can(access, 'operator')) return;
  if (shellAccess) throw needsAllClusters();
  for (const [field, id] of stringsIn(input))
    if (/clusterIds?$/i.test(field)) requireOn(access, 'operator', id);
  const named = stringsIn(input).filter(
    ([field, text]) => text && /hostIds?$|^(hosts?|address)$/i.test(field),
  );
  const usable = named.length > 0 ? await usableHosts(access, input.clusterId) : [];
  const hostIds = named.map(([field, text]) => {
    const host = usable.find(
      ({ id, address }) => text === id || (!/hostId/i.test(field) && text === address),
    );
    if (!host) throw notVisible();
    return host.id;
  });
  await requireOwnPaths(access, input, hostIds);
}
