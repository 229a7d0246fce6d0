import { z } from 'zod';
import { ControllersArgs } from '@/lib/cluster/installations/args';
import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { onProvenLeader } from '@/lib/cluster/installations/sessions/leader';
import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import { NodeArgs } from '@/lib/cluster/records/node';
import { FIRST_ACCOUNT } from '@/lib/cluster/records/password';
import { sources } from '@/lib/cluster/records/sources';
import { allowRetry } from '@/lib/core/access/login-guard';
import { watchBacklog } from '@/lib/core/async/progress';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { counted } from '@/lib/core/text';
import { Storage } from '@/lib/operations/replicas/health/snapshot';
import { CHECKPOINT_COMMAND, checkpointMetadata } from '@/lib/operations/scaling/checkpoint';
import { changeServerRight, createServerAccount } from '@/lib/protocols/dolphindb/accounts';
import type { DatabaseEntry } from '@/lib/protocols/dolphindb/database-tree';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { restoreMetadata, userList } from '@/lib/protocols/dolphindb/new-controllers';
import { idsHeld, idsListedOn } from '@/lib/protocols/dolphindb/replicas';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { DdbCredentials } from '@/lib/protocols/dolphindb/with-leader';
import type { Action, ActionContext } from '@/lib/runs/action';
import { observation, saveObservation } from '@/lib/runs/observations';
import { onRestoreNode } from '@/lib/table-backups/restore/source';

/** TABLE_READ, TABLE_WRITE, DBOBJ_CREATE, DBOBJ_DELETE, DB_MANAGE and DB_OWNER. An administrator has none of them at first. */
const RIGHTS = [0, 1, 2, 3, 4, 10];

/** The default password goes last, so that an interrupted step can sign in with it again. */
async function createAccount(session: DdbSession, { user: name, password }: DdbCredentials): Promise<void> {
  if (name !== FIRST_ACCOUNT.user) {
    if (!(await userList(session)).includes(name))
      await createServerAccount(session, { name, password, groups: [], isAdmin: true });
    for (const code of RIGHTS)
      await changeServerRight(session, 'grant', { name, code, object: code < 4 ? '*' : '' });
  }
  if (password !== FIRST_ACCOUNT.password)
    await session.call('changePwd', [FIRST_ACCOUNT.password, password]);
}

const AccountArgs = ControllersArgs.extend({ hasAccounts: z.boolean() });

/** Makes sure that Deck can sign in. A controller without accounts gets Deck's, and loses its default password. */
export const regainAccount: Action<z.infer<typeof AccountArgs>> = {
  name: 'recovery-account',
  impact: 'disruptive',
  args: AccountArgs,
  describe: () => ({
    commands: [
      '# if the controller has no accounts: createUser and grant for Deck’s account, changePwd for admin',
    ],
  }),
  async apply(ctx, { clusterId, controllers, hasAccounts }) {
    const account = await sources().consoleAccount(clusterId, controllers);
    const signIn = async (
      as: DdbCredentials,
      work: (session: DdbSession) => Promise<unknown>,
    ): Promise<boolean> => {
      await allowRetry(clusterId);
      return onProvenLeader(controllers, as, work, { timeoutMs: 10_000, signal: ctx.signal }).then(
        () => true,
        (error: unknown) => {
          if (!isDdbError(error, 'DDB-AUTH')) throw error;
          return false;
        },
      );
    };
    if (hasAccounts && (await signIn(account, userList))) return;
    await signIn(FIRST_ACCOUNT, (session) => createAccount(session, account));
    await allowRetry(clusterId);
    await onLeaderInRun(ctx, clusterId, controllers, userList);
  },
};

const ASKED = 'recovery-rebuild-asked';

/** Has the empty controller collect the list of chunks from the data nodes. */
export const collectChunks: Action<ControllersArgs> = {
  name: 'recovery-collect-chunks',
  impact: 'disruptive',
  args: ControllersArgs,
  describe: () => ({
    commands: ['# on the controller, signed in: restoreControllerMetaFromChunkNode()', CHECKPOINT_COMMAND],
  }),
  async apply(ctx, { clusterId, controllers }) {
    const deadline = deadlineOf(ctx);
    const ask = async (): Promise<string | undefined> => {
      const before = await observation<{ asked: boolean }>(ctx.runId, ASKED);
      const outcome = await onLeaderInRun(ctx, clusterId, controllers, async (session) => {
        await saveObservation(ctx.runId, ASKED, { asked: true });
        return restoreMetadata(session, deadline);
      });
      // Metadata that no call of this run has made comes from a client, and lacks the old databases.
      if (outcome === 'done' || (outcome === 'there' && before?.asked)) return 'done';
      await saveObservation(ctx.runId, ASKED, { asked: before?.asked ?? false });
      return outcome === 'early' ? undefined : 'the controller already has metadata';
    };
    const seen = (await poll(ctx, deadline, ask, 2000)) ?? 'the data nodes reported no chunks';
    if (seen !== 'done')
      throw new AppError('RECOVERY-NOT-COLLECTED', {
        en: 'The controller could not collect the list of chunks from the data nodes.',
        zh: '控制节点未能从数据节点收集 chunk 列表。',
        seen,
        remedy: {
          en: 'Stop any client or script that creates databases, and start the recovery again. If that fails too, recover from table backups.',
          zh: '请停止所有会建库的客户端和脚本，然后重新发起恢复。如仍失败，请改从库表备份恢复。',
        },
      });
    await onLeaderInRun(ctx, clusterId, controllers, (session) => checkpointMetadata(ctx, session));
  },
};

/** An outdated replica need not be listed, as long as its chunk is listed on another node. */
async function unlistedChunks(
  ctx: ActionContext,
  { clusterId, controllers, dataNodes }: Storage,
): Promise<string[]> {
  const held = new Map<string, string>();
  for (const node of dataNodes)
    for (const id of await onRestoreNode(clusterId, node, idsHeld)) held.set(id, node.alias);
  await onLeaderInRun(ctx, clusterId, controllers, async (session) => {
    for (const { alias } of dataNodes) for (const id of await idsListedOn(session, alias)) held.delete(id);
  });
  return [...held].map(([id, alias]) => `${alias}: ${id}`);
}

/** The nodes report their chunks some time after their start. */
async function requireListed(ctx: ActionContext, storage: Storage): Promise<void> {
  let unlisted: string[] = [];
  const noteLeft = watchBacklog();
  const agree = async (): Promise<true | undefined> => {
    unlisted = await unlistedChunks(ctx, storage);
    noteLeft(unlisted.length);
    return unlisted.length === 0 || undefined;
  };
  if (await poll(ctx, deadlineOf(ctx), agree, 2000)) return;
  throw new AppError('RECOVERY-CHUNKS-UNLISTED', {
    en: `The cluster runs again, but the data nodes hold ${counted(unlisted.length, 'chunk')} that the controller does not list. Tables may lack rows.`,
    zh: `集群已恢复运行，但数据节点上有 ${unlisted.length} 个 chunk 不在控制节点的列表中，部分表可能缺少数据。`,
    seen: unlisted.slice(0, 50).join('\n'),
    remedy: {
      en: 'Keep all writers stopped and check the tables. If rows are missing, stop the cluster and recover again, or restore those tables from a table backup.',
      zh: '请保持停止写入并核对各表。如缺少数据，请停止集群后重新发起恢复，或从库表备份恢复这些表。',
    },
  });
}

const TableArgs = z.object({ node: NodeArgs, tables: z.array(z.string()), collected: Storage.optional() });

export const tableNames = (databases: DatabaseEntry[]): string[] =>
  databases.flatMap(({ path, tables }) => tables.map((name) => `${path}/${name}`));

export const compareTables: Action<z.infer<typeof TableArgs>> = {
  name: 'recovery-compare-tables',
  impact: 'disruptive',
  args: TableArgs,
  describe: ({ node, collected }) => ({
    commands: [
      ...(collected ? ['# compare getClusterChunksStatus() with getChunksMeta() on the data nodes'] : []),
      shell`# on ${node.alias}: getClusterDFSTables()`,
    ],
  }),
  async apply(ctx, { node, tables, collected }) {
    if (collected) await requireListed(ctx, collected);
    const present = new Set(tableNames(await onRestoreNode(ctx.clusterId, node, databaseTree)));
    const missing = tables.filter((name) => !present.has(name));
    if (missing.length > 0)
      throw new AppError('RECOVERY-TABLES-MISSING', {
        en: 'The cluster runs again, but without some tables that Deck last saw.',
        zh: '集群已恢复运行，但缺少 Deck 此前见到的部分表。',
        seen: missing.slice(0, 50).join('\n'),
        remedy: {
          en: 'Unless they were dropped on purpose, restore them under Backups → Restore points. The recovery has no other step left.',
          zh: '如非有意删除，请在“备份 → 恢复点”中恢复这些表。本次恢复已无其他步骤。',
          targets: ['page restore-points'],
        },
      });
  },
};
