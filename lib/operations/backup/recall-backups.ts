import { quote, shell } from '@/lib/commands/quote';
import { ownPathsOf } from '@/lib/installations/places';
import { hostOf, linesOf } from '@/lib/installations/remote';
import { run } from '@/lib/operations/on-host';
import type { Action, ActionContext } from '@/lib/runs/action';
import { counted } from '@/lib/text';
import { RecallBackupsArgs } from './args';
import { backupStore } from './backup-store';
import { readManifest } from './files';
import type { BackupManifest } from './manifest';
import { placeOf } from './record-backup';
import type { BackupPlace } from './types';

type Installation = RecallBackupsArgs['installations'][number];

const folderOf = ({ dir }: Installation) => `${ownPathsOf(dir).staging}/backups`;

/** Gives the backups of the cluster in one installation, by their ids. */
async function backupsIn(ctx: ActionContext, clusterId: string, at: Installation) {
  const remote = await hostOf(ctx, at.hostId);
  const folder = folderOf(at);
  const stdout = await run(remote, `ls ${quote(folder)} 2>/dev/null; true`, `list ${folder}`);
  const names = linesOf(stdout).filter((name) => /^[\w-]+$/.test(name));
  const found = new Map<string, Omit<BackupManifest, 'items'> & { place: BackupPlace }>();
  for (const id of names) {
    const path = `${folder}/${id}`;
    const read = await readManifest(remote, path);
    if (read?.manifest.id !== id || read.manifest.clusterId !== clusterId) continue;
    const { items: _, ...said } = read.manifest;
    found.set(id, { ...said, place: placeOf({ ...at, path }, read.manifest, read.text) });
  }
  return found;
}

/** Lists again the backups that lie in a cluster's installations, where they are whole on all of them: the Deck that has taken them is gone. */
export const recallBackups: Action<RecallBackupsArgs> = {
  name: 'recall-backups',
  args: RecallBackupsArgs,
  describe: ({ installations }) => ({
    commands: installations.map((at) => shell`ls ${folderOf(at)}/*/manifest.json   # on ${at.address}`),
  }),
  async apply(ctx, { clusterId, installations }) {
    const all = await Promise.all(installations.map((at) => backupsIn(ctx, clusterId, at)));
    const ids = [...(all[0]?.keys() ?? [])].filter((id) => all.every((found) => found.has(id)));
    for (const id of ids) {
      const found = all.flatMap((each) => each.get(id) ?? []);
      const [first] = found;
      if (!first || (await backupStore().isRecorded(id))) continue;
      const { at, version } = first;
      await backupStore().record({
        ...{ id, clusterId, version, note: '', at, runId: ctx.runId },
        kind: 'manual',
        consistency: found.every((each) => each.consistency === 'stopped') ? 'stopped' : 'quiet',
        places: found.map(({ place }) => place),
      });
    }
    ctx.log({
      en: `${counted(ids.length, 'backup')} found on the hosts`,
      zh: `在主机上找到 ${ids.length} 个备份`,
    });
  },
};
