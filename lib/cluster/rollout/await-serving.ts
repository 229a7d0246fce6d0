import { pollNodes, startOf } from '@/lib/cluster/installations/process/node-progress';
import { collectEvidence, startError } from '@/lib/cluster/installations/process/start-failure';
import { hostOf } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import type { ActionContext, Wait } from '@/lib/runs/action';
import { skippable } from '@/lib/runs/wait';
import { isWaived } from '@/lib/runs/waivers';
import { readinessOf } from './in-service';

const servingWait = ({ alias }: NodeArgs): Wait => ({
  name: `serving ${alias}`,
  what: { en: `${alias} to load its data`, zh: `${alias} 加载完数据` },
  risk: {
    en: 'The node may still be recovering, so queries and writes may fail.',
    zh: '该节点可能仍在恢复数据，查询和写入可能失败。',
  },
  checks: ['readiness'],
});

/**
 * Waits until a node says that it has loaded its data. An unusable reply may be temporary, so the wait shows it and
 * continues.
 */
export async function awaitServing(ctx: ActionContext, node: NodeArgs): Promise<void> {
  await skippable(ctx, servingWait(node), async (waiting, saw) => {
    let last: boolean | Error = false;
    const serves = async (): Promise<true | undefined> => {
      last = await readinessOf(node, ctx.clusterId);
      if (last === true) return true;
      if (await isWaived(ctx, last)) throw last;
      saw(
        cannotTellOf(last) ?? {
          en: 'isDataNodeInitialized() has not returned true',
          zh: 'isDataNodeInitialized() 尚未返回 true',
        },
      );
      return undefined;
    };
    if (await pollNodes(waiting, startOf(node), serves)) return;
    throw last || startError(node, 'silent', await collectEvidence(await hostOf(ctx, node.hostId), node));
  });
}
