import { posix } from 'node:path';
import type { RestoreBackupArgs } from '@/lib/cluster/backup-files/args';
import { closedDirectory } from '@/lib/cluster/backup-files/commands';
import { copyOf, partState } from '@/lib/cluster/backup-files/files';
import { metadataKinds } from '@/lib/cluster/backup-files/kinds';
import { namedBy, type Remote, realPaths, rowsOf } from '@/lib/cluster/backup-files/list-links';
import { bytesOf, type ManifestItem } from '@/lib/cluster/backup-files/manifest';
import { isOwned } from '@/lib/cluster/backup-files/owned';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostContext } from '@/lib/runs/action';
import { unmetNeeds } from '@/lib/runs/needs';

/** A path that a restored link names, and where it led when the backup was taken. */
interface Route {
  named: string;
  real: string;
}

/** Returns the routes of a part's links that depend on links which a restore of `all` does not bring back. */
export function routesOf({ path: dir, links = [] }: ManifestItem, all: readonly ManifestItem[]): Route[] {
  const isRestored = (path: string): boolean =>
    all.some((each) =>
      each.owned
        ? isOwned(each.owned, posix.relative(each.path, path))
        : !each.only && isWithin(path, each.path),
    );
  return links
    .map(({ path, target, real }) => ({ named: namedBy(`${dir}/${path}`, target), real }))
    .filter(({ named, real }) => named !== real && !isRestored(posix.normalize(named)));
}

/** Returns an error if a restored link would lead somewhere other than to its restored target. */
export async function changedRoutes(remote: Remote, items: ManifestItem[]): Promise<AppError | undefined> {
  const routes = items.flatMap((item) => routesOf(item, items));
  const now = await realPaths(
    remote,
    routes.flatMap(({ named, real }) => [named, real]),
  );
  const changed = routes.filter((_, at) => now[2 * at] !== now[2 * at + 1]);
  if (changed.length === 0) return undefined;
  const host = remote.conn.address;
  return new AppError('RESTORE-LINK-CHANGED', {
    en: `A symbolic link on ${host} that is not part of the backup has changed since the backup was taken. The nodes would not read the restored files.`,
    zh: `${host} 上某个不属于备份的符号链接在备份之后发生了变化，节点将读取不到恢复的文件。`,
    seen: changed.map(({ named, real }) => `${named} -> ${real}`).join('\n'),
    remedy: {
      en: 'Change the links on the host so that each listed path leads to the target shown beside it, then try again.',
      zh: '请在主机上修改链接，使所列的每个路径重新指向其后显示的目标，然后重试。',
    },
  });
}

function closedTarget(host: string, place: string, item: ManifestItem, closed: string): Finding {
  const name = item.linkOf && item.only && item.entries[0]?.path;
  const target = name ? posix.join(item.path, name) : item.path;
  const copy = shell`mkdir -p ${item.path} && cp --preserve=mode ${`${copyOf(place, item)}/${name}`} ${target}`;
  return finding.error('RESTORE-LINK-CLOSED', {
    en: `Deck must restore ${target} on ${host}, which is behind a symbolic link, but the SSH user cannot write to ${closed}.`,
    zh: `Deck 需要恢复 ${host} 上符号链接背后的 ${target}，但 SSH 用户对 ${closed} 没有写权限。`,
    host,
    remedy: name
      ? {
          en: `Give the SSH user write permission on that directory. Or restore the file yourself, as root on ${host}: ${copy}`,
          zh: `请授予 SSH 用户对该目录的写权限，或在 ${host} 上以 root 自行恢复该文件：${copy}`,
        }
      : {
          en: 'Give the SSH user write permission on that directory. If it belongs on another disk, check that the disk is mounted.',
          zh: '请授予 SSH 用户对该目录的写权限。若该目录应位于其他磁盘，请确认磁盘已挂载。',
        },
  });
}

/** Checks that the targets of links can be restored. A target that has not changed need not be writable. */
export async function targetFindings(
  ctx: HostContext,
  { dir, place }: RestoreBackupArgs,
  items: ManifestItem[],
): Promise<Finding[]> {
  const due: ManifestItem[] = [];
  for (const item of items.filter(({ linkOf, rootLink }) => linkOf || rootLink))
    if (metadataKinds.includes(item.kind) || (await partState(ctx, item)).state !== 'same') due.push(item);
  if (due.length === 0) return [];
  const rows = await rowsOf(
    ctx,
    due.map(({ path }) => `printf 'closed\\t%s\\n' "$(${closedDirectory(quote(path))})"`),
  );
  const closed = due.flatMap((item, at) => {
    const path = rows[at]?.[1];
    return path ? [closedTarget(ctx.conn.address, place, item, path)] : [];
  });
  // Both the restored copy and the replaced files pass through the installation's disk.
  const bytes = 2 * bytesOf(due.filter(({ linkOf }) => linkOf));
  return [...closed, ...(await unmetNeeds(ctx.conn, [{ space: [{ dir, bytes }] }], ctx.signal))];
}
