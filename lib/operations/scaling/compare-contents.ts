import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { askControllers, onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import { CompareContentsArgs, NoteContentsArgs } from '@/lib/cluster/rollout/node-change-args';
import { watchBacklog } from '@/lib/core/async/progress';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { counted } from '@/lib/core/text';
import { backupSettings } from '@/lib/protocols/dolphindb/new-controllers';
import type { Action, ActionContext, Saw, Wait } from '@/lib/runs/action';
import { SKIPPED, skippable } from '@/lib/runs/wait';
import { uncounted } from '@/lib/safety/data-check/findings';
import { ROW_COUNTS, saveResult } from '@/lib/safety/data-check/store';
import { type Contents, contentsNow, missingOf, uncountedOf } from './contents';
import { accountsIn, copiesOf, MAX_SAVED_BYTES } from './saved-config';

/** The counts taken before the old controller stopped. */
export const noteOf = (folder: string): string => `${folder}/contents.json`;

/** Returns the cluster contents that a run recorded, or undefined if it did not get that far. */
export async function readNote(
  ctx: ActionContext,
  { at }: Pick<NoteContentsArgs, 'at'>,
  of = ctx.runId,
): Promise<Contents | undefined> {
  const conn = await ctx.connect(at.hostId);
  const text = await conn.readFile(noteOf(copiesOf(at, of)), {
    maxBytes: MAX_SAVED_BYTES,
    timeoutMs: CHECK_MS,
    signal: ctx.signal,
  });
  return text && (JSON.parse(text.toString('utf8')) as Contents);
}

/**
 * Records databases, tables, rows and users. A controller that will be replaced also writes its accounts to a file
 * while it is still the leader.
 */
export const noteContents: Action<NoteContentsArgs> = {
  name: 'note-contents',
  impact: 'disruptive',
  args: NoteContentsArgs,
  describe: ({ at, contentsOnly }) => ({
    commands: [
      ...(contentsOnly
        ? []
        : [shell`# on the controller, signed in: backupSettings(${accountsIn(at, '<run>')})`]),
      '# getUserList(), chunks by database from getClusterChunksStatus(); on a data node: count(*) of every table',
      shell`# noted in ${noteOf(copiesOf(at, '<run>'))}`,
    ],
  }),
  async check(ctx, args) {
    // While there is still a leader, more data may have been written since.
    if ((await askControllers(args.controllers)).leader) return 'needed';
    return (await readNote(ctx, args)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const { clusterId, controllers, at, contentsOnly } = args;
    const conn = await ctx.connect(at.hostId);
    const contents = await contentsNow(ctx, args);
    const file = accountsIn(at, ctx.runId);
    const folder = copiesOf(at, ctx.runId);
    const options = { timeoutMs: CHECK_MS, signal: ctx.signal };
    await conn.exec(`rm -f ${quote(file)} && mkdir -p ${quote(folder)}`, options);
    if (!contentsOnly) {
      await onLeaderInRun(ctx, clusterId, controllers, (session) => backupSettings(session, file));
      await conn.exec(`chmod 600 ${quote(file)}`, { ...options, check: false });
    }
    await conn.writeFile(noteOf(folder), JSON.stringify(contents), {
      ...options,
      maxBytes: MAX_SAVED_BYTES,
      mode: 0o600,
    });
    const { databases, tables, users } = contents;
    ctx.log({
      en: `counted ${counted(databases.length, 'database')}, ${counted(tables.length, 'table')} and ${counted(users.length, 'user')} (excluding the admin user)`,
      zh: `${databases.length} 个数据库、${tables.length} 张表、${users.length} 个用户（不含 admin）`,
    });
  },
};

function lacks(missing: string[]): AppError {
  return new AppError('SETUP-HA-MISSING', {
    en: 'Some databases, tables, rows, users or scheduled jobs that the cluster had before the change are missing.',
    zh: '变更前的部分数据库、表、数据、用户或定时作业缺失。',
    seen: missing.slice(0, 30).join('\n'),
    remedy: {
      en: 'Deck has deleted nothing. Resume the run to check again. If data is still missing and no one deleted it on purpose, undo this run’s changes on the Maintenance → Scaling page. If this run was a take-over of a cluster in containers, you cannot undo it on that page: follow “Revert to the old containers” in the manual.',
      zh: 'Deck 未删除任何数据。请继续执行以重新核对。若缺失的内容并非由用户删除，请在“运维 → 扩缩容”中撤回变更或执行相反的变更。如果此任务是接管容器中的集群，请参阅手册中的“恢复到原容器”。',
      targets: ['page scaling'],
    },
  });
}

const sameContents: Wait = {
  name: 'contents',
  what: {
    en: 'the cluster to show all its earlier databases, rows, users and scheduled jobs',
    zh: '变更前的数据库、数据、用户和定时作业全部可见',
  },
  risk: {
    en: 'Whatever is missing may be lost permanently. Once clients write again, going back loses their writes.',
    zh: '缺失的内容可能永久丢失。客户端恢复写入后再撤回变更，会丢失这些写入。',
  },
};

async function awaitContents(
  ctx: ActionContext,
  args: CompareContentsArgs,
  before: Contents,
  saw: Saw,
): Promise<Contents> {
  let missing: string[] = [];
  const noteLeft = watchBacklog();
  const now = await poll(ctx, deadlineOf(ctx), async () => {
    try {
      const seen = await contentsNow(ctx, args);
      missing = missingOf(before, seen);
      noteLeft(missing.length);
      return missing.length === 0 ? seen : undefined;
    } catch (error) {
      // Right after a start nodes may not be ready.
      ctx.signal.throwIfAborted();
      missing = [`${toAppError(error).code}: ${toAppError(error).text.en}`];
      return undefined;
    } finally {
      saw(missing.join('\n'));
    }
  });
  if (!now) throw lacks(missing);
  return now;
}

/** Waits until the controllers have all recorded databases, tables, rows and users. Throws SETUP-HA-MISSING. */
export const compareContents: Action<CompareContentsArgs> = {
  name: 'compare-contents',
  impact: 'disruptive',
  args: CompareContentsArgs,
  describe: ({ at, of = '<run>' }) => ({
    commands: [
      shell`# on the leader and a data node: compare databases, chunks, tables, rows and users with ${noteOf(copiesOf(at, of))}`,
    ],
  }),
  async apply(ctx, args) {
    const before = await readNote(ctx, args, args.of);
    if (!before)
      return ctx.log({
        en: 'Deck skipped the check for missing data because there are no earlier counts of databases, tables, rows and users to compare with',
        zh: '没有变更前的数据库、表、行数和用户统计可供比对，已跳过数据缺失核对',
      });
    const now = await skippable(ctx, sameContents, (waiting, saw) =>
      awaitContents(waiting, args, before, saw),
    );
    if (now === SKIPPED) return;
    const tables = uncountedOf(before, now);
    if (tables.length > 0) {
      const warning = uncounted(tables);
      await saveResult(ctx.runId, ROW_COUNTS, [warning]);
      return ctx.log(warning.message, 'err');
    }
    ctx.log({
      en: `checked ${counted(now.databases.length, 'database')} and ${counted(now.tables.length, 'table')}: no rows or users are missing`,
      zh: `${now.databases.length} 个数据库、${now.tables.length} 张表，数据和用户均完整`,
    });
  },
};
