import { pathsOf } from '@/lib/cluster/installations/paths';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { onProvenLeader } from '@/lib/cluster/installations/sessions/leader';
import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { FIRST_ACCOUNT } from '@/lib/cluster/records/password';
import { sources } from '@/lib/cluster/records/sources';
import {
  RebuildMetadataArgs,
  type RestoreAccountsArgs,
  restoreAccountsType,
} from '@/lib/cluster/rollout/node-change-args';
import { allowRetry } from '@/lib/core/access/login-guard';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { isDdbError, type Site } from '@/lib/protocols/dolphindb/errors';
import { reportChunks, restoreMetadata, restoreSettings } from '@/lib/protocols/dolphindb/new-controllers';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { Action, ActionContext } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import { storedPlan } from '@/lib/runs/stored-plan';
import { CHECKPOINT_COMMAND, checkpointMetadata } from './checkpoint';
import { readNote } from './compare-contents';
import { recordSetup } from './record-setup';
import { accountsIn, MAX_SAVED_BYTES } from './saved-config';

function accountsGone(address: string, file: string): AppError {
  return new AppError('SETUP-HA-ACCOUNTS', {
    en: `Deck cannot copy the user accounts to the new controllers. The accounts were exported to a file on ${address}, but that file is missing.`,
    zh: `Deck 无法将账户复制到新控制节点：此前导出到 ${address} 上的账户文件已不存在。`,
    seen: file,
    remedy: {
      en: 'Open the Maintenance → Scaling page and revert the unfinished change to the controllers. Then make that change again from the beginning.',
      zh: '请在“运维 → 扩缩容”中撤回未完成的控制节点变更，然后重新发起该变更。',
      targets: ['page scaling'],
    },
  });
}

/** Puts the file where the leader can read it, then removes it because it holds password hashes. */
async function hand(ctx: ActionContext, session: DdbSession, leader: NodeArgs, content: Buffer) {
  const conn = await ctx.connect(leader.hostId);
  const { data } = pathsOf(leader);
  const file = `${data}/deck-accounts`;
  const options = { timeoutMs: CHECK_MS, signal: ctx.signal };
  await conn.writeFile(file, content, { ...options, mode: 0o600 });
  try {
    await conn.exec(`chown --reference=${quote(data)} ${quote(file)}`, { ...options, check: false });
    await restoreSettings(session, file);
  } finally {
    await conn.exec(`rm -f ${quote(file)}`, { timeoutMs: CHECK_MS, check: false });
  }
}

/**
 * Restores the old controller's users, permissions and function views on the new controllers. Until they have
 * accounts, signs in with the built-in account.
 */
export const restoreAccounts: Action<RestoreAccountsArgs> = {
  ...restoreAccountsType,
  impact: 'disruptive',
  effects: () => ({ accounts: [{ from: 'export' }] }),
  describe: ({ at }) => ({
    commands: [
      shell`# on the leader, signed in: restoreSettings(<copy of ${accountsIn(at, '<run>')}>, true)`,
    ],
  }),
  async apply(ctx, { clusterId, controllers, at }) {
    const file = accountsIn(at, ctx.runId);
    const source = await ctx.connect(at.hostId);
    const content = await source.readFile(file, {
      maxBytes: MAX_SAVED_BYTES,
      timeoutMs: CHECK_MS,
      signal: ctx.signal,
    });
    if (!content) throw accountsGone(at.address, file);
    const work = async (session: DdbSession, { host, port }: Site) => {
      const leader = controllers.find((node) => node.address === host && node.port === port);
      if (leader) await hand(ctx, session, leader, content);
    };
    const options = { timeoutMs: 10_000, signal: ctx.signal };
    const account = await sources().consoleAccount(clusterId, controllers);
    try {
      await onProvenLeader(controllers, account, work, options);
    } catch (error) {
      if (!isDdbError(error, 'DDB-AUTH')) throw error;
      await onProvenLeader(controllers, FIRST_ACCOUNT, work, options);
      // The stored password was rejected only because the accounts were not there yet.
      await allowRetry(clusterId);
    }
    await onLeaderInRun(ctx, clusterId, controllers, async (_, { alias = '' }) =>
      ctx.log({
        en: `restored users, permissions and stored functions (function views) on ${alias}, and confirmed that ${account.user} can sign in`,
        zh: `已在 ${alias} 上恢复用户、权限和函数视图，并确认 ${account.user} 可以登录`,
      }),
    );
  },
};

async function isRehearsalRun(id: string): Promise<boolean> {
  const run = await db().run.findUniqueOrThrow({ where: { id }, select: { plan: true } });
  return stepsOf(storedPlan(run), recordSetup).some(({ args }) => args.rehearsal);
}

/** Makes the new controllers rebuild the metadata from the data nodes. */
export const rebuildMetadata: Action<RebuildMetadataArgs> = {
  name: 'rebuild-metadata',
  impact: 'disruptive',
  args: RebuildMetadataArgs,
  describe: ({ nodes }) => ({
    commands: [
      '# on the leader, signed in: restoreControllerMetaFromChunkNode()',
      ...nodes.map(({ alias }) => shell`# triggerNodeReport("${alias}")`),
      CHECKPOINT_COMMAND,
    ],
  }),
  async apply(ctx, args) {
    const { clusterId, controllers, nodes } = args;
    if ((await readNote(ctx, args))?.databases.length === 0)
      return ctx.log({ en: 'the cluster holds no data', zh: '从未写入数据' });
    const deadline = deadlineOf(ctx);
    const outcome = await poll(
      ctx,
      deadline,
      async () => {
        const now = await onLeaderInRun(ctx, clusterId, controllers, (session) =>
          restoreMetadata(session, deadline),
        );
        return now === 'early' ? undefined : now;
      },
      2000,
    );
    if (!outcome) throw notReady();
    await onLeaderInRun(ctx, clusterId, controllers, async (session) => {
      for (const { alias } of nodes) await reportChunks(session, alias);
      await checkpointMetadata(ctx, session, await isRehearsalRun(ctx.runId));
    });
    ctx.log(
      outcome === 'done'
        ? { en: 'metadata rebuilt from the data nodes', zh: '已从数据节点重建元数据' }
        : {
            en: 'no rebuild needed: the leader controller already has the cluster’s metadata',
            zh: 'leader 已有集群的元数据，无需重建',
          },
    );
  },
};

function notReady(): AppError {
  return new AppError('SETUP-HA-EARLY', {
    en: 'The data nodes have not loaded their chunk metadata yet.',
    zh: '数据节点尚未加载完 chunk 元数据。',
    remedy: {
      en: 'Wait until the data nodes have started, then resume.',
      zh: '请等待其启动完成后继续执行。',
    },
  });
}
