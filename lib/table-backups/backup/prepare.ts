import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { Action } from '@/lib/runs/action';
import { databaseFolder, workDir } from '@/lib/table-backups/restore-points/layout';
import { mountFindings } from '@/lib/table-backups/restore-points/mounted';
import { PrepareArgs, stagingDir } from './args';
import { claimRoot } from './directory';
import { onBackupHost } from './disk';

function script(args: PrepareArgs): string {
  const { root, node, databases } = args;
  const dirs = [`${stagingDir(args)}/parts`, ...databases.map((database) => workDir(root, database))];
  const others = databases.flatMap((database) => ['!', '-name', `${databaseFolder(database)}*`]);
  return [
    shell`mkdir -p ${root}; cd ${root}; chmod 700 .`,
    // Leftovers of failed backups, and working copies of databases that the policy no longer covers.
    'rm -rf points/*.part',
    shell`mkdir -p ${dirs}`,
    shell`find work -mindepth 1 -maxdepth 1 ${others} -exec rm -rf {} +`,
    // The node reads and writes here, and may run as a different user when Deck signs in as root.
    shell`[ "$(id -u)" != 0 ] || chown --reference=${node.places?.data ?? node.dir}/. . work work/*`,
    ': > .link-test; ln -f .link-test .link-test2 2>/dev/null || echo no-links; rm -f .link-test .link-test2',
  ].join('\n');
}

export const prepareBackup: Action<PrepareArgs> = {
  name: 'table-backup-prepare',
  impact: 'routine',
  args: PrepareArgs,
  describe: (args) => ({ commands: [script(args)] }),
  needs: ({ root }) => [{ programs: ['find', 'xargs', 'awk', 'sha256sum'], writable: [root] }],
  preflight: (ctx, { node, root }) => mountFindings(ctx, node, root),
  async apply(ctx, args) {
    await claimRoot(ctx, args);
    if (!(await onBackupHost(ctx, args, 'prepare the backup directory', script(args))).includes('no-links'))
      return;
    throw new AppError('TABLE-BACKUP-NO-LINKS', {
      en: `The file system of ${args.root} on ${args.node.address} does not support hard links.`,
      zh: `${args.node.address} 上 ${args.root} 所在的文件系统不支持硬链接。`,
      remedy: {
        en: 'Restore points share unchanged files through hard links. Edit the backup policy and choose a directory on a file system that supports hard links, such as ext4, XFS or NFS.',
        zh: '恢复点通过硬链接共享未变化的文件。请编辑策略，改用支持硬链接的文件系统（如 ext4、XFS 或 NFS）上的目录。',
      },
    });
  },
};
