import { quote, shell } from '@/lib/commands/quote';
import { changeServerRight, serverAccounts, serverGroups } from '@/lib/dolphindb/accounts';
import { userList } from '@/lib/dolphindb/new-controllers';
import type { DdbSession } from '@/lib/dolphindb/session';
import { addSettings } from '@/lib/dolphindb/table-restore';
import { AppError } from '@/lib/errors';
import { pathsOf } from '@/lib/installations/paths';
import { briefly, CHECK_MS } from '@/lib/installations/remote';
import { onLeader } from '@/lib/installations/sessions/controllers';
import { SETTINGS_FILE } from '@/lib/restore-points/layout';
import type { Action } from '@/lib/runs/action';
import { counted } from '@/lib/text';
import { RightsArgs, SettingsArgs, type TableRight } from './args';

const MAX_SETTINGS_BYTES = 256 * 1024 * 1024;

/** DolphinDB's codes for table-level permissions. */
const CODES: Record<string, number> = {
  TABLE_READ: 0,
  TABLE_WRITE: 1,
  TABLE_INSERT: 13,
  TABLE_UPDATE: 14,
  TABLE_DELETE: 15,
};

/** Returns the permissions of users and groups on single tables. Call on the leader as an administrator. */
export async function tableRights(session: DdbSession): Promise<TableRight[]> {
  const holders = [...(await serverAccounts(session)), ...(await serverGroups(session))];
  return holders.flatMap(({ name: account, rights }) =>
    rights
      .filter(({ right }) => right in CODES)
      .flatMap(({ right, allowed, objects }) =>
        objects.map((object) => ({ account, right, allowed, object })),
      ),
  );
}

const keyOf = ({ account, right, allowed, object }: TableRight) =>
  [account, right, allowed, object].join('\n');

/** Sets table permissions again. DolphinDB does not document whether they stay with the name or follow a renamed table. */
export const restoreTableRights: Action<RightsArgs> = {
  name: 'restore-table-rights',
  args: RightsArgs,
  describe: ({ rights }) => ({
    commands: rights.map(
      ({ account, right, allowed, object }) =>
        shell`# on the leader, if this permission is not set yet: ${allowed ? 'grant' : 'deny'}("${account}", ${right}, "${object}")`,
    ),
  }),
  apply: (ctx, { controllers, rights }) =>
    onLeader(ctx, ctx.clusterId, controllers, async (session) => {
      const present = new Set((await tableRights(session)).map(keyOf));
      for (const { account, right, allowed, object } of rights.filter((each) => !present.has(keyOf(each)))) {
        const how = allowed ? 'grant' : 'deny';
        await changeServerRight(session, how, { name: account, code: CODES[right] ?? -1, object });
        ctx.log(`${how}("${account}", ${right}, "${object}")`, 'out');
      }
    }),
};

const settingsMissing = (file: string) =>
  new AppError('RESTORE-SETTINGS-MISSING', {
    en: 'Deck cannot restore users and permissions, because its temporary copy of the backup’s users and permissions file is missing.',
    zh: '无法恢复用户和权限：Deck 从备份中复制的用户和权限临时文件已丢失。',
    seen: file,
    remedy: { en: 'Start a new restore from the same restore point.', zh: '请从该恢复点重新发起恢复。' },
  });

/** Adds the users, permissions and function views that the cluster lacks. Existing accounts, including Deck's, stay as they are. */
export const restoreUsers: Action<SettingsArgs> = {
  name: 'restore-users',
  args: SettingsArgs,
  describe: ({ workspace }) => ({
    commands: [shell`# on the leader: restoreSettings(<copy of ${workspace}/${SETTINGS_FILE}>, false)`],
  }),
  async apply(ctx, { node, workspace, controllers }) {
    const source = `${workspace}/${SETTINGS_FILE}`;
    const options = { ...briefly(ctx), maxBytes: MAX_SETTINGS_BYTES };
    const content = await (await ctx.connect(node.hostId)).readFile(source, options);
    if (!content) throw settingsMissing(source);
    const users = () => onLeader(ctx, ctx.clusterId, controllers, userList);
    const before = new Set(await users());
    await onLeader(ctx, ctx.clusterId, controllers, async (session, { host, port, alias }) => {
      const leader = controllers.find(
        (each) => each.alias === alias || (each.address === host && each.port === port),
      );
      if (!leader) throw new Error(`the leader ${host}:${port} is not a controller of this cluster`);
      const conn = await ctx.connect(leader.hostId);
      const { data } = pathsOf(leader);
      const file = `${data}/deck-restored-settings`;
      await conn.writeFile(file, content, { ...briefly(ctx), mode: 0o600 });
      try {
        await conn.exec(`chown --reference=${quote(data)} ${quote(file)}`, { ...briefly(ctx), check: false });
        await addSettings(session, file);
      } finally {
        // It holds password hashes.
        await conn.exec(shell`rm -f ${file}`, { timeoutMs: CHECK_MS, check: false });
      }
    });
    const added = (await users()).filter((name) => !before.has(name));
    const list = added.slice(0, 50);
    ctx.log(
      added.length === 0
        ? {
            en: 'Every user in the restore point already exists in the cluster.',
            zh: '集群已包含恢复点中的全部用户。',
          }
        : {
            en: `Added ${counted(added.length, 'user')} with their permissions: ${list.join(', ')}`,
            zh: `已添加 ${added.length} 个用户及其权限：${list.join('、')}`,
          },
    );
  },
};
