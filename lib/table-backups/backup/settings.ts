import 'server-only';
import { briefly } from '@/lib/cluster/installations/remote';
import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { cannotTellOf, waivableChecks } from '@/lib/core/findings/cannot-tell';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { backupSettings } from '@/lib/protocols/dolphindb/new-controllers';
import { scalar } from '@/lib/protocols/dolphindb/values';
import type { Action, ActionContext, Wait } from '@/lib/runs/action';
import { MINUTE } from '@/lib/runs/steps';
import { SKIPPED, skippable } from '@/lib/runs/wait';
import { SETTINGS_FILE } from '@/lib/table-backups/restore-points/layout';
import { homeFindings, requireMounted } from '@/lib/table-backups/restore-points/mounted';
import { SettingsArgs, stagingDir } from './args';
import { cannotSaveSettings } from './errors';

const MAX_BYTES = 256 * 2 ** 20;

/** The leader writes the file on its own host, so Deck fetches it from there. It holds password hashes, and is deleted at once. */
function fetchSettings(ctx: ActionContext, { controllers }: SettingsArgs): Promise<Buffer> {
  return onLeaderInRun(ctx, ctx.clusterId, controllers, async (session) => {
    const alias = String(scalar(await session.call('getNodeAlias')));
    const file = `${scalar(await session.call('getHomeDir'))}/deck-${SETTINGS_FILE}`;
    const leader = controllers.find((node) => node.alias === alias);
    if (leader) await requireMounted(ctx, leader, file);
    const conn = await ctx.connect(leader?.hostId ?? '');
    const remove = () => conn.exec(shell`rm -f ${file}`, briefly(ctx));
    await remove();
    try {
      await backupSettings(session, file);
      const content = await conn.readFile(file, {
        timeoutMs: MINUTE,
        signal: ctx.signal,
        maxBytes: MAX_BYTES,
      });
      if (content?.length) return content;
      throw new AppError('TABLE-BACKUP-SETTINGS', {
        en: `Deck asked ${alias} to back up the DolphinDB users and permissions, but the backup file is missing or empty.`,
        zh: `${alias} 未生成用户与权限的备份文件。`,
        seen: file,
        remedy: {
          en: 'Check the node’s log, and make sure that its host has enough disk space. Then resume the run.',
          zh: '请检查该节点的日志和磁盘空间，然后继续执行该任务。',
        },
      });
    } finally {
      await remove().catch(() => {});
    }
  });
}

const saved: Wait = {
  name: 'settings',
  what: { en: 'the backup of users and permissions', zh: '用户与权限的备份' },
  risk: waivableChecks['settings-backup'].givesUp,
  checks: ['settings-backup'],
};

export const saveSettings: Action<SettingsArgs> = {
  name: 'table-backup-settings',
  impact: 'routine',
  args: SettingsArgs,
  describe: (args) => ({
    commands: [shell`# backupSettings(FILE), then FILE is moved to ${stagingDir(args)}/${SETTINGS_FILE}`],
  }),
  preflight: (ctx, { controllers }) => homeFindings(ctx, controllers),
  async apply(ctx, args) {
    const content = await skippable(ctx, saved, (waiting) =>
      fetchSettings(waiting, args).catch((error: unknown) => {
        const untold = cannotTellOf(error);
        if (!isDdbError(error, 'DDB-UNKNOWN-FUNCTION')) throw untold ? cannotSaveSettings(untold) : error;
      }),
    );
    if (content === SKIPPED) return;
    if (!content) {
      ctx.log({
        en: 'This DolphinDB version cannot back up users and permissions. The restore point contains only the tables.',
        zh: '该版本的服务器无法备份用户与权限，恢复点仅包含库表。',
      });
      return;
    }
    const conn = await ctx.connect(args.node.hostId);
    await conn.exec(shell`mkdir -p ${stagingDir(args)}`, briefly(ctx));
    const options = { timeoutMs: MINUTE, signal: ctx.signal, mode: 0o600 };
    await conn.writeFile(`${stagingDir(args)}/${SETTINGS_FILE}`, content, options);
  },
};
