// The leader may go on listing the replicas of a node that came back empty, and then copies none to it.
import type { z } from 'zod';
import { onNode } from '@/lib/cluster/installations/sessions/old-tables';
import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { counted } from '@/lib/core/text';
import { onDataNodes, onStorageLeader, Storage } from '@/lib/operations/replicas/health/snapshot';
import {
  deleteReplicas,
  idsHeld,
  idsListedOn,
  listChunks,
  localChunks,
} from '@/lib/protocols/dolphindb/replicas';
import type { Action, ActionContext } from '@/lib/runs/action';

const Args = Storage.extend({ node: NodeArgs });
type Args = z.infer<typeof Args>;

const AT_ONCE = 500;
const STALLED_MS = 120_000;

/** Returns those of the chunks that the node still lacks, and that another node itself reports at the leader's version. */
async function replaceable(args: Args, ids: string[]): Promise<string[]> {
  const chunks = await onStorageLeader(args, (session) => listChunks(session, ids));
  const held = await onDataNodes(args, [], (session) => localChunks(session, ids));
  // A cold chunk gets no new replica, and the leader may refuse to change it.
  return chunks
    .filter(({ readOnly }) => !readOnly)
    .filter(({ id }) => held.get(args.node.alias)?.has(id) === false)
    .filter(({ id, version, state, replicas }) => {
      const least = state === 'CONSTRUCTING' ? version - 1 : version;
      return replicas.some(
        ({ alias, corrupted }) => !corrupted && (held.get(alias)?.get(id)?.version ?? -1) >= least,
      );
    })
    .map(({ id }) => id);
}

/** Calls `found` for each batch of missing replicas that can be copied again, until there is none. */
async function untilAgreed(
  ctx: ActionContext,
  args: Args,
  found?: (ids: string[]) => Promise<void>,
): Promise<void> {
  const { alias } = args.node;
  let fewest = Number.POSITIVE_INFINITY;
  let most = 0;
  let changedAt = 0;
  const round = async (): Promise<boolean | undefined> => {
    const listed = await onStorageLeader(args, (session) => idsListedOn(session, alias));
    const held = new Set(await onNode(args.clusterId, args.node, idsHeld));
    const absent = listed.filter((id) => !held.has(id));
    let open = 0;
    for (let at = 0; at < absent.length; at += AT_ONCE) {
      ctx.signal.throwIfAborted();
      const ids = await replaceable(args, absent.slice(at, at + AT_ONCE));
      open += ids.length;
      if (ids.length > 0) await found?.(ids);
    }
    most = Math.max(most, open);
    if (most > 0) ctx.progress(most - open, most, 'chunks');
    if (open < fewest) [fewest, changedAt] = [open, performance.now()];
    if (open > 0) return performance.now() - changedAt > STALLED_MS ? false : undefined;
    ctx.log({
      en: `${alias} holds ${listed.length - absent.length} of the ${counted(listed.length, 'replica')} that the leader lists for it`,
      zh: `leader 记录 ${alias} 有 ${listed.length} 个副本，该节点实际持有 ${listed.length - absent.length} 个`,
    });
    return true;
  };
  if (await poll(ctx, deadlineOf(ctx), round, 1000)) return;
  throw new AppError('REBUILD-REPLICAS', {
    en: `The leader still lists ${counted(fewest, 'replica')} that ${alias} does not have.`,
    zh: `leader 仍记录着 ${alias} 上并不存在的 ${fewest} 个副本。`,
    remedy: {
      en: 'Repair them under Replicas on the Data tab, then resume the run.',
      zh: '请在“数据”页的“副本”中修复，然后继续执行任务。',
      targets: ['page replicas'],
    },
  });
}

const COMPARE = '# compare getClusterChunksStatus() on the leader with getChunksMeta() on the data nodes';

/** A chunk without another good replica stays listed, in case its disk turns up. */
export const unlistLostReplicas: Action<Args> = {
  name: 'unlist-lost-replicas',
  impact: 'disruptive',
  args: Args,
  describe: ({ node }) => ({
    commands: [COMPARE, shell`# deleteReplicas(chunks, ${node.alias}) for those that only other nodes have`],
  }),
  apply: (ctx, args) =>
    untilAgreed(ctx, args, (ids) =>
      onStorageLeader(args, (session) => deleteReplicas(session, ids, args.node.alias)),
    ),
};

export const verifyRefilled: Action<Args> = {
  name: 'verify-refilled',
  impact: 'routine',
  pausableAfterMs: 0,
  args: Args,
  describe: () => ({ commands: [COMPARE] }),
  apply: (ctx, args) => untilAgreed(ctx, args),
};
