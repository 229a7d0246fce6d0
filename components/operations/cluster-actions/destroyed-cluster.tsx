import type { ComponentProps } from 'react';
import { Link } from '@/components/ui/link';
import { PageHeader, Panel } from '@/components/ui/panel';
import type { DestroyState } from '@/lib/cluster/records/destroyed';
import { getT } from '@/lib/core/i18n/locale';
import type { Text } from '@/lib/core/text';
import type { Remains } from '@/lib/operations/destroy/remains';
import { DeleteCluster } from './delete-cluster';
import { DestroyButton } from './destroy-button';
import { destroyWords } from './words';

const leads: Record<DestroyState, Text> = {
  partial: {
    en: 'Partly destroyed. Finish destroying it, or bring it back.',
    zh: '销毁尚未完成。请继续销毁，或撤销销毁。',
  },
  aside: {
    en: 'Destroyed. You can bring it back until you delete its files.',
    zh: '已销毁。删除文件之前，仍可撤销销毁。',
  },
  deleted: {
    en: 'Destroyed, and its files are deleted. Its backups and history remain.',
    zh: '已销毁，文件已删除。备份和历史记录仍保留。',
  },
};

async function Places({ title, note, places }: { title: Text; note?: Text; places: string[] }) {
  const t = await getT();
  if (places.length === 0) return null;
  return (
    <Panel title={t(title)}>
      <div className="flex flex-col gap-2 p-3">
        {note ? <p className="text-muted">{t(note)}</p> : null}
        <ul className="break-all font-mono text-sm">
          {places.map((place) => (
            <li key={place}>{place}</li>
          ))}
        </ul>
      </div>
    </Panel>
  );
}

type Props = ComponentProps<typeof DeleteCluster> & { remains: Remains; mayDestroy: boolean };

/** What is left of a destroyed cluster, with the ways forward and back. */
export async function DestroyedCluster({ remains, mayDestroy, ...cluster }: Props) {
  const t = await getT();
  const { state, aside, mayRevert, hasSkipped } = remains;
  const button = (kind: keyof typeof destroyWords) => (
    <DestroyButton
      clusterId={cluster.id}
      kind={kind}
      label={destroyWords[kind]}
      look={kind === 'destroy-revert' ? undefined : 'danger'}
    />
  );
  const actions = (
    <div className="flex flex-wrap gap-2">
      {mayRevert ? button('destroy-revert') : null}
      {state === 'partial' || hasSkipped ? button('destroy') : null}
      {state === 'aside' || (state === 'deleted' && aside.length > 0) ? button('destroy-finalize') : null}
      {remains.mayRemove ? <DeleteCluster {...cluster} /> : null}
    </div>
  );
  return (
    <>
      <PageHeader title={cluster.name} lead={t(leads[state])} actions={mayDestroy ? actions : undefined} />
      <div className="flex flex-col gap-3">
        <Places title={{ en: 'Files set aside', zh: '已移开的文件' }} places={aside} />
        <Places
          title={{ en: 'Table backups', zh: '库表备份' }}
          note={{
            en: 'To restore them, open Backups in any cluster, choose “Find on a host…” and enter the directory.',
            zh: '如需恢复，请在任一集群的“备份”页选择“在主机上查找…”并输入目录。',
          }}
          places={remains.tables}
        />
        <Places title={{ en: 'Metadata backups', zh: '元数据备份' }} places={remains.metadata} />
        <Link className="self-start text-accent hover:underline" href={`/runs/${remains.runId}`}>
          {t({ en: 'Latest run', zh: '最近的任务' })}
        </Link>
      </div>
    </>
  );
}
