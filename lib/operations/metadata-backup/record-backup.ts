import {
  type BackupLocationArgs,
  type RecordBackupArgs,
  recordBackupType,
} from '@/lib/cluster/backup-files/args';
import { backupGone } from '@/lib/cluster/backup-files/errors';
import { readManifest } from '@/lib/cluster/backup-files/files';
import type { BackupKind } from '@/lib/cluster/backup-files/kinds';
import { type BackupManifest, bytesOf } from '@/lib/cluster/backup-files/manifest';
import type { BackupLocation } from '@/lib/cluster/backup-files/types';
import { hostOf } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { sha256 } from '@/lib/core/hashes/sha256';
import { counted } from '@/lib/core/text';
import type { Action } from '@/lib/runs/action';
import { backupStore } from './backup-store';

const filesIn = (items: BackupManifest['items']) =>
  items.reduce((sum, { entries }) => sum + entries.filter(({ type }) => type === 'file').length, 0);

function kindsOf({ items }: BackupManifest): BackupLocation['kinds'] {
  const kinds = [...new Set(items.filter(({ present }) => present).map(({ kind }) => kind))];
  return kinds.map((kind: BackupKind) => {
    const own = items.filter((item) => item.kind === kind);
    return { kind, sizeBytes: bytesOf(own), files: filesIn(own) };
  });
}

/** Returns the backup's record for one host. */
export function locationOf(at: BackupLocationArgs, manifest: BackupManifest, text: string): BackupLocation {
  return {
    ...at,
    sizeBytes: bytesOf(manifest.items),
    files: filesIn(manifest.items),
    kinds: kindsOf(manifest),
    nodes: [...new Set(manifest.items.flatMap(({ alias }) => alias ?? []))],
    manifestSha256: sha256(text),
    ...(manifest.missing && { missing: manifest.missing }),
  };
}

/** Records a backup once it is complete on every host. */
export const recordBackup: Action<RecordBackupArgs> = {
  ...recordBackupType,
  impact: 'routine',
  describe: ({ places }) => ({
    commands: places.map(({ address, path }) => shell`# read ${path}/manifest.json on ${address}`),
  }),
  async check(_ctx, { id }) {
    return (await backupStore().isRecorded(id)) ? 'done' : 'needed';
  },
  async apply(ctx, { places, partial, ...backup }) {
    const checked = await Promise.all(
      places.map(async (at) => {
        const remote = await hostOf(ctx, at.hostId);
        const read = await readManifest(remote, at.path);
        if (read?.manifest.id === backup.id) return [locationOf(at, read.manifest, read.text)];
        if (!partial) throw backupGone(at.address, at.path);
        return [];
      }),
    );
    const found = checked.flat();
    if (found.length === 0)
      return ctx.log({
        en: 'no host was backed up, so nothing was added to the list of backups',
        zh: '没有主机完成备份，因此备份列表中未新增记录',
      });
    await backupStore().record({ ...backup, runId: ctx.runId, places: found });
    const bytes = found.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    ctx.log({
      en: `${counted(found.length, 'location')}, ${bytes} bytes`,
      zh: `${found.length} 处，共 ${bytes} 字节`,
    });
  },
};
