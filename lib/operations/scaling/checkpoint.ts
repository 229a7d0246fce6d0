// DolphinDB's manual asks for a checkpoint after a rebuild of the metadata, but names no function for it (RAFT-03).
import 'server-only';
import { db } from '@/lib/platform/db/client';
import { takeCheckpoint } from '@/lib/protocols/dolphindb/new-controllers';
import { version } from '@/lib/protocols/dolphindb/nodes';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { ActionContext } from '@/lib/runs/action';
import { saveObservation } from '@/lib/runs/observations';

export const CHECKPOINT_COMMAND =
  '# takeMasterCheckpoint(), in a rehearsal or after one has shown that it works';

/**
 * Has the leader write its rebuilt metadata to disk. A rehearsal of high availability tries the function on metadata
 * that it discards, and succeeds only if the tables then survive a restart. Other runs need that proof for their version.
 */
export async function checkpointMetadata(
  ctx: ActionContext,
  session: DdbSession,
  isRehearsal = false,
): Promise<void> {
  const name = `metadata-checkpoint ${(await version(session)).number}`;
  const proof = { name, run: { clusterId: ctx.clusterId, status: 'succeeded' } };
  if (!isRehearsal && (await db().runObservation.count({ where: proof })) === 0) return;
  const refusal = await takeCheckpoint(session);
  if (refusal !== undefined)
    return ctx.log({
      en: `continuing without a checkpoint of the metadata: ${refusal}`,
      zh: `未能为元数据生成 checkpoint，继续执行：${refusal}`,
    });
  await saveObservation(ctx.runId, name, { isRehearsal });
  ctx.log({ en: 'took a checkpoint of the metadata', zh: '已为元数据生成 checkpoint' });
}
