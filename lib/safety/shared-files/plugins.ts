import { realPaths } from '@/lib/cluster/backup-files/list-links';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostContext } from '@/lib/runs/action';
import { isUsedInDeck, otherServers } from './neighbours';

/** Asks before files change that another cluster may read: outside the installation, or beside a shared executable. */
export async function sharedPlugins(
  ctx: HostContext,
  at: ResolvedInstallation,
  installed: string[],
): Promise<Finding[]> {
  const { programs, work, data } = pathsOf(at);
  const isShared =
    (await isUsedInDeck(ctx, at, [programs], (other) => [pathsOf(other).programs])) ||
    (await otherServers(ctx, at)).length > 0;
  // A standalone server's home may be the shared directory itself.
  const own = await realPaths(
    ctx,
    isShared ? [data].filter((dir) => dir !== programs) : [at.dir, programs, work, data],
  );
  const paths = installed.filter((path) => !own.some((dir) => isWithin(path, dir)));
  if (paths.length === 0) return [];
  const host = ctx.conn.address;
  const about = { host, seen: paths.join('\n') };
  return [
    isShared
      ? finding.warning('PLUGIN-SHARED', {
          en: `Other DolphinDB nodes on ${host} use the same executable, so these files change for them too`,
          zh: `${host} 上还有其他 DolphinDB 节点使用同一可执行文件，这些文件的变更同样会影响它们`,
          ...about,
          accept: 'word',
          remedy: {
            en: 'Agree the change with their owners, or give this cluster its own pluginDir, moduleDir and scripts.',
            zh: '请先与其负责人确认，或为本集群单独配置 pluginDir、moduleDir 和启动脚本。',
          },
        })
      : finding.warning('PLUGIN-OUTSIDE', {
          en: `These paths on ${host} are outside the cluster’s installation, so other clusters may use them too`,
          zh: `${host} 上的以下路径不在本集群的安装目录内，其他集群可能也在使用`,
          ...about,
          accept: 'read',
          remedy: {
            en: 'Check that no other cluster needs the current files.',
            zh: '请确认没有其他集群依赖现有文件。',
          },
        }),
  ];
}
