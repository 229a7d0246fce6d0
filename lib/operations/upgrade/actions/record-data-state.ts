import { readDataState } from '@/lib/cluster/backup-files/data-state';
import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { onNode, readableNow, TABLES } from '@/lib/cluster/installations/sessions/old-tables';
import { shell } from '@/lib/core/commands/quote';
import { toAppError } from '@/lib/core/errors/errors';
import { counted, type Text } from '@/lib/core/text';
import { isOfFailedReader } from '@/lib/protocols/dolphindb/reader-gate';
import type { Action, ActionContext, Wait } from '@/lib/runs/action';
import { skippable } from '@/lib/runs/wait';
import { NoteDataArgs, RecordUpgradeArgs } from '../args';

/** How many data nodes to try, each for up to the connection timeout. */
const TRIES = 3;

/** The readable tables, from the first data node that responds; undefined if none does. */
async function readableTables(
  ctx: ActionContext,
  { clusterId, probe }: NoteDataArgs,
): Promise<string[] | undefined> {
  for (const node of probe?.nodes.slice(0, TRIES) ?? []) {
    try {
      return await onNode(clusterId, node, (session) => readableNow(ctx, session, probe?.database ?? ''));
    } catch (error) {
      ctx.signal.throwIfAborted();
      ctx.log(`${node.alias}: ${toAppError(error).code}`, 'err');
    }
  }
  return undefined;
}

const counts: Wait = {
  name: 'counts',
  checks: ['replicas'],
  what: { en: 'the chunk counts of the databases', zh: '各数据库的 chunk 统计' },
  risk: {
    en: 'Without them, a rollback may be unable to name the databases whose writes it would lose.',
    zh: '缺少这些统计时，回退前可能无法列出哪些数据库的写入会丢失。',
  },
};

async function note(ctx: ActionContext, args: NoteDataArgs): Promise<void> {
  const { clusterId, controllers, upgradeId, when, optional } = args;
  // Imported lazily, because the actions themselves do not open the database.
  const { noteDataState } = await import('../record');
  try {
    const state = await onLeaderInRun(ctx, clusterId, controllers, (session) => readDataState(session));
    const readable = await readableTables(ctx, args);
    ctx.signal.throwIfAborted();
    await noteDataState(upgradeId, when, { ...state, ...(readable && { readable }) });
    ctx.log({
      en: `${counted(state.databases.length, 'database')} recorded`,
      zh: `已记录 ${state.databases.length} 个数据库`,
    });
  } catch (error) {
    ctx.signal.throwIfAborted();
    if (!optional && !isOfFailedReader(error)) throw error;
    const { code } = toAppError(error);
    ctx.log(
      {
        en: `${code}: Deck could not record the current state of the databases. If you roll back the upgrade, Deck will compare files instead to detect newly written data`,
        zh: `${code}：未能记录数据库的当前状态。回退时 Deck 将改为比对文件，以判断是否有新数据写入`,
      },
      'err',
    );
  }
}

/** Records the chunks and their versions in Deck, to detect later writes. Before an upgrade, also records which tables are readable. */
export const noteData: Action<NoteDataArgs> = {
  name: 'note-data',
  impact: 'change',
  args: NoteDataArgs,
  describe: ({ probe }) => ({
    commands: [
      '# read chunks and versions by database, from getClusterChunksStatus()',
      ...(probe ? [shell`# read one row from each of up to ${TABLES} tables`] : []),
    ],
  }),
  async apply(ctx, args) {
    await skippable(ctx, counts, (waiting) => note(waiting, args));
  },
};

const meanings: Record<RecordUpgradeArgs['state'], Text> = {
  'verify-needed': {
    en: 'you now need to either finalize the upgrade (make it permanent) or roll it back',
    zh: '请确认完成本次升级，或将其回退',
  },
  finalized: {
    en: 'the upgrade is finalized and can no longer be rolled back',
    zh: '升级已完成，不能再回退',
  },
  'rolling-back': {
    en: 'the rollback is about to start changing files on the hosts',
    zh: '回退即将开始更改主机上的文件',
  },
  'rolled-back': {
    en: 'the cluster is back on its previous version',
    zh: '集群已恢复到升级前的版本',
  },
  ended: {
    en: 'the unfinished upgrade was ended without a rollback, so any changes that it made on the hosts remain',
    zh: '升级已结束且未回退，对主机已做的改动仍然保留',
  },
};

/** Updates the upgrade's state. */
export const recordUpgrade: Action<RecordUpgradeArgs> = {
  name: 'record-upgrade',
  impact: 'change',
  isRepeatable: true,
  args: RecordUpgradeArgs,
  describe: ({ state }) => ({
    commands: [shell`# in Deck: ${meanings[state].en}`],
  }),
  async apply(ctx, args) {
    const { recordPutBack, recordState } = await import('../record');
    // The rollback itself has succeeded, so a failure to record the revision is only logged.
    if (args.state === 'rolled-back')
      await recordPutBack(ctx.runId, args.upgradeId).catch((error: unknown) => {
        const { en, zh } = toAppError(error).text;
        ctx.log(
          {
            en: `Deck could not record the restored config files as a revision, so they may show as drift: ${en}`,
            zh: `Deck 未能将恢复的配置文件记为修订，这些文件可能显示为配置漂移：${zh}`,
          },
          'err',
        );
      });
    await recordState(ctx.runId, args);
    ctx.log(meanings[args.state]);
  },
};
