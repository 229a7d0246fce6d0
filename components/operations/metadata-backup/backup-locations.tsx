'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { CopyButton } from '@/components/ui/copy-button';
import { holds } from '@/lib/cluster/backup-files/kinds';
import type { BackupView, Trouble } from '@/lib/cluster/backup-files/types';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { isLoss, troubleOf } from '@/lib/operations/metadata-backup/verdict';
import { troubleWords } from './words';

function TroubleNote({ trouble }: { trouble: Trouble | undefined }): ReactNode {
  const t = useT();
  if (!trouble) return null;
  return (
    <div className="my-0.5">
      <Badge tone={isLoss(trouble) ? 'failed' : 'attention'}>{t(troubleWords[trouble.state])}</Badge>
      {trouble.seen.map((line) => (
        <div key={line} className="wrap-anywhere font-mono text-muted">
          {line}
        </div>
      ))}
    </div>
  );
}

/** A backup's location and contents on each host, with what is wrong there. */
export function BackupLocations({ backup }: { backup: BackupView }): ReactNode {
  const t = useT();
  const locations = backup.places;
  return (
    <div className="text-sm">
      <p className="text-muted">
        {t({
          en: `${counted(locations.length, 'location')} on the hosts`,
          zh: `主机上的 ${locations.length} 个位置`,
        })}
      </p>
      <ul className="mt-1 flex flex-col gap-1.5">
        {locations.map((position) => (
          <li key={`${position.address} ${position.path}`}>
            <div className="flex flex-wrap items-center gap-x-2">
              <span className="wrap-anywhere font-mono">
                {position.address}:{position.path}
              </span>
              <CopyButton text={position.path} label={t({ en: 'Copy the path', zh: '复制路径' })} />
              <span className="text-muted">
                {t({
                  en: `${formatBytes(position.sizeBytes)}, ${counted(position.files, 'file')}`,
                  zh: `${formatBytes(position.sizeBytes)}，${position.files} 个文件`,
                })}
              </span>
            </div>
            <div className="text-muted">
              {position.nodes.join(', ')} · {t(holds(position.kinds.map(({ kind }) => kind)))}
            </div>
            <TroubleNote trouble={troubleOf(backup, position)} />
            {position.copy ? (
              <div className="wrap-anywhere text-muted">
                {t({ en: 'Copy: ', zh: '副本：' })}
                <span className="font-mono">{`${position.copy.address}:${position.copy.path}`}</span>
              </div>
            ) : null}
            <TroubleNote trouble={position.copy && troubleOf(backup, position.copy)} />
          </li>
        ))}
      </ul>
    </div>
  );
}
