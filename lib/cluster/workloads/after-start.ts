import 'server-only';
import { hostOf } from '@/lib/cluster/installations/remote';
import { poll } from '@/lib/cluster/installations/wait';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { awaitScripts, scriptsOf } from '@/lib/cluster/rollout/await-scripts';
import { AppError } from '@/lib/core/errors/errors';
import type { ActionContext } from '@/lib/runs/action';
import { withScripts, withWorkload } from './compare';
import { compareItems, lacksRows, merged } from './items';
import type { MissingWork } from './missing';
import { readWorkload } from './read';
import { storedWork, updateWork } from './store';
import type { WorkItem, Workload } from './types';
import { describeMissing, joined } from './words';

/** A script may leave work to a job, and subscribers reconnect on their own schedule. */
const GRACE_MS = 15_000;
/** Without the log, only the work itself shows that the scripts have finished. */
const BLIND_MS = 120_000;
const POLL_MS = 1000;
const MAX_NODES_NAMED = 20;

async function awaitItems(
  ctx: ActionContext,
  node: NodeArgs,
  items: WorkItem[],
  nodes: NodeArgs[],
  waitMs: number,
): Promise<Workload | undefined> {
  let work: Workload | undefined;
  const ask = async (): Promise<true | undefined> => {
    work = await readWorkload(ctx.clusterId, node);
    const { missing, unknown } = compareItems(items, work, nodes);
    const short = missing.filter(lacksRows);
    // Stored at once, before a feed fills the table again.
    if (short.length > 0)
      await updateWork(ctx.clusterId, node.alias, (state) => ({
        ...state,
        expected: merged(state.expected, short, state.expected.filter(lacksRows)),
      }));
    return missing.length + unknown.length === short.length || undefined;
  };
  await poll(ctx, performance.now() + waitMs, ask, POLL_MS);
  return work;
}

/** Compares a started node with its inventory, and stores the result. Returns false if the node has no process. */
export async function compareNode(ctx: ActionContext, node: NodeArgs, nodes: NodeArgs[]): Promise<boolean> {
  const { alias } = node;
  const host = await hostOf(ctx, node.hostId);
  let scripts = await scriptsOf(host, node);
  if (!scripts) return false;
  // No step waits for the scripts of controllers.
  if (scripts.state === 'loading' && node.role === 'controller') await awaitScripts(host, node);
  const [row] = await storedWork(ctx.clusterId, alias);
  const waitMs = scripts.state === 'unknown' ? BLIND_MS : GRACE_MS;
  const work = row && (await awaitItems(ctx, node, row.expected, nodes, waitMs));
  if (row || scripts.state === 'loading') scripts = await scriptsOf(host, node);
  await updateWork(
    ctx.clusterId,
    alias,
    (state) => (work ? withWorkload(withScripts(state, scripts), work, nodes) : withScripts(state, scripts)),
    ctx.runId,
  );
  if (row?.expected.length && (await storedWork(ctx.clusterId, alias)).length === 0)
    ctx.log({
      en: `${alias}: everything that Deck compares is back`,
      zh: `${alias}：参与比对的对象均已恢复`,
    });
  return scripts !== undefined;
}

/** Returns the problem that names what did not come back. */
export function missingError(rows: MissingWork[], pauses: boolean): AppError {
  const shown = rows.slice(0, MAX_NODES_NAMED);
  const list = joined(shown.map(describeMissing));
  const seen = shown
    .flatMap(({ alias, scriptError }) => (scriptError ? `${alias}: ${scriptError}` : []))
    .join('\n');
  if (pauses)
    return new AppError('WORK-PAUSED', {
      en: `Deck paused the run before the next node, because some work did not come back.\n${list.en}`,
      zh: `部分业务未恢复，Deck 已在处理下一个节点前暂停任务。\n${list.zh}`,
      seen,
      remedy: {
        en: 'Recreate what is missing, and correct the start-up scripts so that the next node does not lose the same. Then click “Resume”. You can also resume without a fix. The Data → Streams page lists what is still missing.',
        zh: '请重建缺失的对象，并修正启动脚本，以免下一个节点出现同样的问题，然后点击“继续”。也可以不作处理直接继续。“数据 → 流数据”页会列出仍未恢复的对象。',
        targets: ['POST /runs/{runId}/resume', 'page streams'],
      },
    });
  return new AppError('WORK-MISSING', {
    en: `The nodes started, but some work did not come back.\n${list.en}`,
    zh: `节点已启动，但部分业务未恢复。\n${list.zh}`,
    seen,
    remedy: {
      en: 'Recreate what is missing, and add it to a start-up script. The Data → Streams page lists what is still missing. The alert stays open until it is back or you dismiss it there.',
      zh: '请重建缺失的对象，并将其写入启动脚本。“数据 → 流数据”页会列出仍未恢复的对象；在其恢复或被忽略之前，告警将一直保持。',
      targets: ['page streams'],
    },
  });
}
