import { pathsOf } from '@/lib/cluster/installations/paths';
import { briefly, CHECK_MS } from '@/lib/cluster/installations/remote';
import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { closeAfter } from '@/lib/core/async/closing';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { isKeptTable, originalName } from '@/lib/core/names/restore-names';
import { counted } from '@/lib/core/text';
import { changeServerRight, serverAccounts, serverGroups } from '@/lib/protocols/dolphindb/accounts';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { userList } from '@/lib/protocols/dolphindb/new-controllers';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { addSettings } from '@/lib/protocols/dolphindb/table-restore';
import type { Action, ActionContext } from '@/lib/runs/action';
import { SETTINGS_FILE } from '@/lib/table-backups/restore-points/layout';
import { homeFindings, requireMounted } from '@/lib/table-backups/restore-points/mounted';
import { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import { RightsArgs, SettingsArgs, type TableRight } from './args';
import { rightsAtRun } from './returning-access';
import { codeOf, tableRights } from './table-rights';

const MAX_SETTINGS_BYTES = 256 * 1024 * 1024;

const keyOf = ({ account, right, object }: TableRight) => [account, right, object].join('\n');

/** A denial also applies to the kept tables, which hold the same kind of data. */
async function keptDenials(ctx: ActionContext, { rights, kept }: RightsArgs): Promise<TableRight[]> {
  if (!kept) return [];
  const tree = await closeAfter(new NodeLink(ctx, kept.node), (link) => link.ask(databaseTree));
  return kept.tables.flatMap(({ database, name, replaced }) => {
    const denials = rights.filter(({ allowed, object }) => !allowed && object === `${database}/${name}`);
    return (tree.find(({ path }) => path === database)?.tables ?? [])
      .filter((each) => isKeptTable(each) && originalName(each) === name && each >= replaced)
      .flatMap((each) => denials.map((denial) => ({ ...denial, object: `${database}/${each}` })));
  });
}

/** Never overrides a permission that is already set, whether granted or denied. */
export async function setRights(
  ctx: ActionContext,
  session: DdbSession,
  rights: TableRight[],
): Promise<void> {
  const present = new Set((await tableRights(session)).map(keyOf));
  const holders = [...(await serverAccounts(session)), ...(await serverGroups(session))];
  // Databases come first, because a change on one erases the entries on its tables.
  const missing = rights
    .filter((each) => !present.has(keyOf(each)))
    .sort((a, b) => a.object.length - b.object.length);
  for (const { account, right, allowed, object } of missing) {
    const how = allowed ? ('grant' as const) : ('deny' as const);
    const code = codeOf(right);
    const call = `${how}("${account}", ${right}, "${object}")`;
    const skip = (en: string, zh: string) =>
      ctx.log({ en: `Skipped ${call}: ${en}`, zh: `已跳过 ${call}：${zh}` });
    if (!holders.some(({ name }) => name === account))
      skip('the cluster has no such user or group.', '集群中没有该用户或组。');
    else if (code === undefined) skip('set this permission yourself.', '请自行设置该权限。');
    else
      await changeServerRight(session, how, { name: account, code, object }).then(
        () => ctx.log(call, 'out'),
        (error: unknown) => {
          if (!allowed || !isDdbError(error) || !/in conflict/.test(error.detail.seen ?? '')) throw error;
          skip('a wider denial overrides it.', '存在范围更大的禁止权限。');
        },
      );
  }
}

/** Sets permissions again. DolphinDB deletes them with a table, and moves them with a renamed one. */
export const restoreTableRights: Action<RightsArgs> = {
  name: 'restore-table-rights',
  impact: 'disruptive',
  args: RightsArgs,
  describe: ({ rights }) => ({
    commands: rights.map(
      ({ account, right, allowed, object }) =>
        shell`# if this permission is not set yet: ${allowed ? 'grant' : 'deny'}("${account}", ${right}, "${object}")`,
    ),
  }),
  async apply(ctx, args) {
    const current = await rightsAtRun(ctx, args);
    const rights = [...current, ...(await keptDenials(ctx, { ...args, rights: current }))];
    await onLeaderInRun(ctx, ctx.clusterId, args.controllers, async (session) => {
      // A table may have its denials already, which a change on its database erases. So they are read after that.
      for (const onTables of [false, true]) {
        const part = rights.filter(({ right }) => right.startsWith('TABLE') === onTables);
        if (part.length > 0) await setRights(ctx, session, part);
      }
    });
  },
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
  impact: 'disruptive',
  args: SettingsArgs,
  effects: ({ point }) => ({ accounts: [{ from: 'point', point }] }),
  describe: ({ workspace, format }) => ({
    commands: [
      shell`# restoreSettings(<copy of ${workspace}/${SETTINGS_FILE}>, false)`,
      ...(format ? [shell`# with serverVersion ${format}`] : []),
    ],
  }),
  preflight: (ctx, { controllers }) => homeFindings(ctx, controllers),
  async apply(ctx, { node, workspace, controllers, format }) {
    const source = `${workspace}/${SETTINGS_FILE}`;
    const options = { ...briefly(ctx), maxBytes: MAX_SETTINGS_BYTES };
    const content = await (await ctx.connect(node.hostId)).readFile(source, options);
    if (!content) throw settingsMissing(source);
    const users = () => onLeaderInRun(ctx, ctx.clusterId, controllers, userList);
    const before = new Set(await users());
    await onLeaderInRun(ctx, ctx.clusterId, controllers, async (session, { host, port, alias }) => {
      const leader = controllers.find(
        (each) => each.alias === alias || (each.address === host && each.port === port),
      );
      if (!leader) throw new Error(`the leader ${host}:${port} is not a controller of this cluster`);
      const conn = await ctx.connect(leader.hostId);
      const { data } = pathsOf(leader);
      const file = `${data}/deck-restored-settings`;
      await requireMounted(ctx, leader, file);
      await conn.writeFile(file, content, { ...briefly(ctx), mode: 0o600 });
      try {
        await conn.exec(`chown --reference=${quote(data)} ${quote(file)}`, { ...briefly(ctx), check: false });
        await addSettings(session, file, format);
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
