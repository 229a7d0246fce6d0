import { AppError } from '@/lib/core/errors';
import { counted, type Text } from '@/lib/core/text';
import type { NewData } from '@/lib/operations/metadata-backup/data-state';

/** Returns the error for a rollback that would lose new data. */
export function losesData(text: Text, seen: string): AppError {
  return new AppError('ROLLBACK-NEW-DATA', {
    ...text,
    seen,
    remedy: {
      en: 'To roll back anyway and lose the data written since the upgrade, click “Roll back…” on the Maintenance → Upgrade page again. The dialog then asks you to confirm the loss by typing the cluster name.',
      zh: '如仍要回退并放弃升级后写入的数据，请在“运维 → 升级”页再次点击“回退…”，并在对话框中输入集群名称确认。',
    },
  });
}

function changeOf({ chunksBefore, chunksNow, writes }: NewData): string {
  const changes = [
    ...(writes > 0 ? [counted(writes, 'chunk write')] : []),
    ...(chunksBefore === chunksNow ? [] : [`${chunksBefore} → ${chunksNow} chunks`]),
  ];
  return changes.join(', ') || 'chunks replaced';
}

/** One line per database with new data. */
export const linesOf = (written: NewData[]) =>
  written.map((each) => `${each.database}: ${changeOf(each)}`).join('\n');

/** Like `losesData`, for the new writes that the leader reports. */
export function losesWritten(written: NewData[]): AppError {
  return losesData(
    {
      en: 'Data has been written since the upgrade, and a rollback would lose that data. Nothing was changed.',
      zh: '升级之后有新数据写入，回退会丢失这些数据。未做任何改动。',
    },
    linesOf(written),
  );
}
