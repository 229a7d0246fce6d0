import 'server-only';
import { type Remote, realPaths } from '@/lib/cluster/backup-files/list-links';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { newestApplied } from '@/lib/cluster/revisions/store';
import { refusalOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { writtenIn } from '@/lib/operations/metadata-backup/items';
import { db } from '@/lib/platform/db/client';

/** Software is often installed in a directory of its own below /usr/local. */
const SYSTEM =
  /^\/(bin|boot|dev|etc|lib(32|64|x32)?|proc|run|sbin|sys|var\/(lock|run|spool)|usr(?!\/local\/)|usr\/local\/(bin|etc|include|lib|lib64|sbin|share))(\/|$)|\/\.ssh(\/|$)/;

const within = (path: string, dir: string) => `${path}/`.startsWith(`${dir.replace(/\/+$/, '')}/`);

/** The directories of one installation: Deck's own, and those in which its nodes keep data and logs. */
export interface NodeDirectories {
  deck: string;
  written: string[];
}

/** Returns the directories of every installation on a host, whichever cluster it belongs to. */
export async function nodeDirectoriesOn(hostId: string): Promise<NodeDirectories[]> {
  const clusters = await db().cluster.findMany({
    where: { installations: { some: { hostId } } },
    select: { id: true },
    orderBy: { id: 'asc' },
  });
  const found: NodeDirectories[] = [];
  for (const { id } of clusters) {
    const { spec, installations } = await resolveCluster(id);
    const documents = (await newestApplied(id))?.documents ?? [];
    const clusterCfg =
      documents.find(({ key }) => key === 'cluster.cfg')?.text ??
      installations.find(({ files }) => files['cluster.cfg'])?.files['cluster.cfg'];
    for (const at of installations.filter((each) => each.hostId === hostId))
      found.push({
        deck: `${at.dir}/.deck`,
        written: [pathsOf(at).data, ...writtenIn(at, { ha: spec.ha, documents }, clusterCfg ?? '')],
      });
  }
  return found;
}

/** Returns the blocker for a download into a system directory or a node's own. */
export function reservedDirectory(root: string, nodes: NodeDirectories[]): Finding | undefined {
  const isOfNode = nodes.some(
    ({ deck, written }) => !within(root, deck) && written.some((dir) => within(root, dir)),
  );
  if (!isOfNode && !SYSTEM.test(root)) return undefined;
  return finding.error('OFFSITE-DIRECTORY-RESERVED', {
    en: `Deck cannot download to ${root}, because it is in a system directory or in a directory where a node keeps data or logs.`,
    zh: `无法下载到 ${root}：该路径位于系统目录或节点的数据、日志目录中。`,
    remedy: {
      en: 'Choose a dedicated directory, such as /data/backups.',
      zh: '请选择独立的目录，例如 /data/backups。',
    },
  });
}

/** Throws OFFSITE-DIRECTORY-RESERVED if a symbolic link on the host leads one of `paths` into such a directory. */
export async function refuseReservedLinks(
  remote: Remote,
  paths: string[],
  nodes: NodeDirectories[],
): Promise<void> {
  const realNodes: NodeDirectories[] = [];
  for (const node of nodes) {
    const [deck = node.deck, ...written] = await realPaths(remote, [node.deck, ...node.written]);
    realNodes.push({ deck, written });
  }
  for (const [index, real] of (await realPaths(remote, paths)).entries()) {
    const reserved = reservedDirectory(real, realNodes);
    if (reserved) throw refusalOf([{ ...reserved, seen: `${paths[index]} → ${real}` }]);
  }
}
