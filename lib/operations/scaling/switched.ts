import 'server-only';
import { db } from '@/lib/platform/db/client';
import { newestFirst } from '@/lib/runs/order';
import { isDone } from '@/lib/runs/transitions';
import { moveNodeData } from './move-node-data';
import { recordSetup } from './record-setup';
import { returnOf } from './return-record';
import { leaveSites } from './site-actions';

/**
 * Stage keys. SWITCH writes the new controllers' files or reverts a move, and SAVE gives the Raft
 * group new addresses.
 */
const SWITCH = 'switch';
const SAVE = 'save';

/** Whether a node change was interrupted at a point where the recorded controllers would start empty, which could wipe the others' metadata, or where the nodes would start at other sites than Deck knows. */
export async function isSwitched(clusterId: string): Promise<boolean> {
  const runs = await db().run.findMany({
    where: { clusterId, kind: 'setup' },
    orderBy: newestFirst,
    take: 20,
    select: { id: true, steps: { select: { key: true, stageKey: true, status: true, attempt: true } } },
  });
  for (const { id, steps } of runs) {
    const done = steps.filter(({ status }) => isDone(status)).map(({ key }) => key);
    if (done.includes(recordSetup.name)) return ((await returnOf(id))?.phase ?? 'over') !== 'over';
    const begun = (stage: string) => steps.some(({ stageKey, attempt }) => stageKey === stage && attempt > 0);
    const moves = steps.some(({ key }) =>
      [moveNodeData, leaveSites].some(({ name }) => key.startsWith(`${name}@`)),
    );
    if (begun(SWITCH) || (moves && begun(SAVE))) return true;
  }
  return false;
}
