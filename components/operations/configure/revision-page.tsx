'use client';

import { useRequest } from '@/components/form/use-request';
import { Badge } from '@/components/ui/badge';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { useWhen } from '@/components/ui/time';
import type { RevisionView } from '@/lib/cluster/revisions/types';
import { useT } from '@/lib/core/i18n/client';
import { useConfig } from './config-provider';
import { DocumentDiffs } from './document-diffs';
import { Pending } from './pending';
import { RevertButton } from './revert-button';
import { RevisionHandEdits } from './revision-hand-edits';
import { kindText, revisionStates } from './revision-words';

/** One revision: who, when, why, and what it changed. */
export function RevisionPage({ number }: { number: number }) {
  const t = useT();
  const { clusterId } = useConfig();
  const { data, error } = useRequest('getRevision', { clusterId, number });
  if (!data) return <Pending error={error} />;
  return (
    <div className="flex flex-col gap-4">
      <Head revision={data} />
      <RevisionHandEdits diffs={data.diffs} fate="adopted" />
      <RevisionHandEdits diffs={data.diffs} fate="overwritten" />
      <Panel title={t({ en: 'Differences', zh: '差异' })}>
        <DocumentDiffs short diffs={data.diffs.filter(({ lines }) => lines.length > 0)} />
      </Panel>
    </div>
  );
}

function Head({ revision }: { revision: RevisionView }) {
  const t = useT();
  const when = useWhen();
  const { clusterId, mayEdit } = useConfig();
  const { number, status, kind, revertOf, author, createdAt, note, restart, runId } = revision;
  const address = `/clusters/${clusterId}/config/revisions`;
  return (
    <Panel
      title={
        <span className="flex items-center gap-2">
          {t({ en: `Revision ${number}`, zh: `修订 ${number}` })}
          <Badge tone={revisionStates[status].tone}>{t(revisionStates[status].text)}</Badge>
        </span>
      }
      actions={
        <>
          <Link className={buttonClass('quiet', true)} href={address}>
            {t({ en: 'All revisions', zh: '全部修订' })}
          </Link>
          {number > 1 ? (
            <Link
              className={buttonClass('quiet', true)}
              href={`${address}/compare?from=${number - 1}&to=${number}`}
            >
              {t({ en: 'Compare with previous', zh: '与上一修订比较' })}
            </Link>
          ) : null}
          {runId ? (
            <Link className={buttonClass('quiet', true)} href={`/runs/${runId}`}>
              {t({ en: 'View run', zh: '查看任务' })}
            </Link>
          ) : null}
          {mayEdit && status === 'applied' ? <RevertButton number={number} /> : null}
          {mayEdit && (status === 'failed' || status === 'discarded') ? (
            <EditAgain revision={revision} />
          ) : null}
        </>
      }
    >
      <dl className="grid grid-cols-[8rem_minmax(0,1fr)] gap-y-1 p-4 text-sm">
        <dt className="text-muted">{t({ en: 'Kind', zh: '类型' })}</dt>
        <dd>{t(kindText(kind, revertOf))}</dd>
        <dt className="text-muted">{t({ en: 'Author', zh: '修改人' })}</dt>
        <dd>
          {author}, {when.time(createdAt)}
        </dd>
        <dt className="text-muted">{t({ en: 'Note', zh: '备注' })}</dt>
        <dd className="whitespace-pre-wrap break-words">{note || '–'}</dd>
        <dt className="text-muted">{t({ en: 'Nodes to restart', zh: '需重启节点' })}</dt>
        <dd className="font-mono">{restart.join(', ') || '–'}</dd>
      </dl>
    </Panel>
  );
}

/** Loads the changes of a failed revision back into the editor. */
function EditAgain({ revision }: { revision: RevisionView }) {
  const t = useT();
  const { view, editMany, openReview } = useConfig();
  const wanted = revision.documents.filter((d) => revision.keys.includes(d.key));
  return (
    <Button
      small
      blocked={!view && t({ en: 'The configuration has not loaded yet.', zh: '配置尚未加载。' })}
      onClick={() => {
        editMany(Object.fromEntries(wanted.map((d) => [d.key, d.text])));
        openReview();
      }}
    >
      {t({ en: 'Edit again', zh: '重新编辑' })}
    </Button>
  );
}
