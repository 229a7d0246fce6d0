// Whether a node in a container can use a directory for backups, and what to do if not. Pure.
import { posix } from 'node:path';
import { hostPathOf, isLasting, type Mount, mountOf } from '@/lib/cluster/installations/containers/mounts';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy, Text } from '@/lib/core/text';
import { isMountable, mountablePath } from '@/lib/core/topology/mountable';
import { defaultDirectory } from './layout';

export interface MountFacts {
  mounts: Mount[];
  service: string;
  /** The chosen directory on the host, without links. */
  realDir: string;
  /** The real path in the container of the nearest existing directory. Absent unless it is the host's directory. */
  sharedAs: string | undefined;
}

export const unchecked = ({ alias, address }: NodeArgs, seen: string): Finding =>
  finding.error('CONTAINER-DIRECTORY-UNCHECKED', {
    en: `Deck cannot ask Docker on ${address} which directories the container of ${alias} shares with the host.`,
    zh: `Deck 无法通过 ${address} 上的 Docker 确认 ${alias} 的容器与主机共享哪些目录。`,
    alias,
    seen,
    remedy: {
      en: 'Check that the host’s credential has root access and that “docker exec” works for this container. Then try again.',
      zh: '请确认该主机的凭据具有 root 权限，且可对该容器执行“docker exec”，然后重试。',
    },
  });

/** Returns a directory that works once it is mounted at its own path, without hiding another mount. */
function toMount(dir: string, { mounts, realDir }: MountFacts): string {
  const source = hostPathOf(mounts, dir);
  if (mountOf(mounts, dir)?.type === 'volume') return '/srv/dolphindb-backups';
  const wanted = source === dir ? realDir : (source ?? dir);
  return isMountable(wanted) ? wanted : mountablePath(wanted);
}

function advice(node: NodeArgs, dir: string, facts: MountFacts): { remedy: Remedy; seen?: string } {
  if (node.role === 'controller')
    return {
      remedy: {
        en: 'The file of users and permissions passes through this directory. Leave users and permissions out of the policy or the restore.',
        zh: '用户与权限文件须经由该目录传递。请在策略或恢复选项中取消用户与权限。',
      },
    };
  const usual = defaultDirectory(node.dir);
  const works = `${dir}/`.startsWith(`${usual}/`) ? `${node.dir}/table-backups` : usual;
  const path = toMount(dir, facts);
  const file = `${node.project}/compose.override.yaml`;
  // Compose interpolates whatever follows a single `$`.
  const volume = JSON.stringify(`${path}:${path}`.replaceAll('$', '$$$$'));
  return {
    seen: `# ${file}\nservices:\n  ${facts.service}:\n    volumes:\n      - ${volume}`,
    remedy: {
      en: `Use ${works}, which needs no restart. To use ${path}, create it on the host, list ${volume} under the volumes of the service ${facts.service} in ${file}, and restart the cluster in Deck.`,
      zh: `请改用 ${works}，无需重启。如需使用 ${path}，请先在主机上创建该目录，在 ${file} 中服务 ${facts.service} 的 volumes 下列出 ${volume}，然后在 Deck 中重启集群。`,
    },
  };
}

/** Returns the blocker for `path`, if there is one. It names the parent, which is the directory that the user chose. */
export function judgeMount(node: NodeArgs, path: string, facts: MountFacts): Finding[] {
  const mount = facts.sharedAs ? mountOf(facts.mounts, facts.sharedAs) : undefined;
  if (mount && isLasting(mount) && !mount.readOnly) return [];
  const { alias, address } = node;
  const dir = posix.resolve(path, '..');
  const text: Text = mount?.readOnly
    ? {
        en: `${dir} is read-only in the container of ${alias}.`,
        zh: `${dir} 在 ${alias} 的容器中是只读的。`,
      }
    : {
        en: `${dir} in the container of ${alias} is not the same directory as on the host ${address}, so Deck cannot use it for backup files.`,
        zh: `${alias} 容器中的 ${dir} 与主机 ${address} 上的同名路径不是同一个目录，Deck 无法用它存放备份文件。`,
      };
  return [finding.error('CONTAINER-BACKUP-DIRECTORY', { ...text, alias, ...advice(node, dir, facts) })];
}
