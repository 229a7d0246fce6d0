// Fields that earlier releases did not store, and that follow from what they did store.
import 'server-only';
import { dataRecords, saveDataRecord } from '@/lib/cluster/records/node-data';
import { probeNote, saveProbeNote } from '@/lib/cluster/records/probe-notes';
import { isColdVolume } from '@/lib/cluster/storage/directories';
import { db } from '@/lib/platform/db/client';
import { writeSetting } from '@/lib/platform/db/write-setting';
import { HOLD_SETTING, holdKey, restoreHold } from '@/lib/platform/settings/restore-hold';
import { json } from '@/lib/runs/store';

const clusters = () => db().cluster.findMany({ select: { id: true } });

/** A streak knew only how its latest failure ended. */
export async function countExits(): Promise<void> {
  for (const { id } of await clusters()) {
    const memory = await probeNote(id, 'memory');
    if (!memory?.nodes) continue;
    const nodes = memory.nodes.map((streak) => ({
      exits: streak.hasExited ? streak.failures : 0,
      ...streak,
    }));
    await saveProbeNote(id, 'memory', { ...memory, nodes });
  }
}

/** A cold volume with files was not recorded as essential. */
export async function markColdVolumes(): Promise<void> {
  for (const { id } of await clusters())
    for (const record of await dataRecords(id)) {
      const directories = record.directories?.map((dir) =>
        isColdVolume(dir) && dir.contents?.files.length ? { ...dir, essential: true } : dir,
      );
      await saveDataRecord(id, { ...record, directories }, record);
    }
}

/** An alert was `covered` if the message about its cause stood for it. Without an attempt, it would still be owed. */
export async function countCoveredAlerts(): Promise<void> {
  await db().alertDelivery.updateMany({ where: { event: 'covered', attempts: 0 }, data: { attempts: 1 } });
}

/** A restore of Deck held no paused run. */
export async function holdRestoredRuns(): Promise<void> {
  const hold = await restoreHold();
  if (!hold || hold.holdsRuns) return;
  const paused = await db().run.findMany({
    where: { status: 'paused' },
    select: { id: true, endedAt: true },
  });
  const restored = paused.filter(({ endedAt }) => Number(endedAt) <= Date.parse(hold.restoredAt));
  const held = new Set([...hold.held, ...restored.map(({ id }) => holdKey('resume', id))]);
  await writeSetting(db(), HOLD_SETTING, json({ ...hold, held: [...held], holdsRuns: true }));
}
