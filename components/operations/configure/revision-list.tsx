'use client';

import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { useRequest } from '@/components/form/use-request';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Link } from '@/components/ui/link';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import type { ListedRevision } from '@/lib/cluster/revisions/types';
import { useT } from '@/lib/core/i18n/client';
import { useConfig } from './config-provider';
import { Pending } from './pending';
import { RestartMarks } from './restart-marks';
import { RevertButton } from './revert-button';
import { RevisionChange } from './revision-change';
import { revisionStates } from './revision-words';

/** All revisions of the configuration, newest first. */
export function RevisionList() {
  const t = useT();
  const { clusterId } = useConfig();
  const { data, error } = useRequest('getConfigHistory', { clusterId });
  if (!data) return <Pending error={error} />;
  if (data.revisions.length === 0)
    return (
      <Panel>
        <EmptyState title={t({ en: 'No revision yet', zh: '暂无修订' })}>
          {t({
            en: 'Deck records each configuration change here as a revision, with its author, note and diff. You can revert to any revision.',
            zh: '每次配置修改都会记录修改人、备注与差异，并可恢复。',
          })}
        </EmptyState>
      </Panel>
    );
  return (
    <div className="flex flex-col gap-4">
      <RestartMarks />
      <Revisions revisions={data.revisions} />
    </div>
  );
}

function Revisions({ revisions }: { revisions: ListedRevision[] }) {
  const t = useT();
  const router = useRouter();
  const { clusterId } = useConfig();
  const [chosen, setChosen] = useState<number[]>([]);
  const [from, to] = [...chosen].sort((a, b) => a - b);
  const newest = revisions.find((r) => r.status === 'applied')?.number;
  const choose = (number: number, on: boolean) =>
    setChosen((before) => (on ? [...before.slice(-1), number] : before.filter((n) => n !== number)));
  const { shown, search, footer } = useShortList(revisions, {
    size: 12,
    search: {
      label: t({ en: 'Search revisions', zh: '搜索修订' }),
      textOf: ({ number, author, note, keys, edits }) =>
        [number, author, note, ...keys, ...edits.map(({ name }) => name)].join(' '),
    },
  });
  const heads = [
    '',
    '#',
    t({ en: 'Change', zh: '变更内容' }),
    t({ en: 'State', zh: '状态' }),
    t({ en: 'Author', zh: '修改人' }),
    t({ en: 'Time', zh: '时间' }),
    t({ en: 'Actions', zh: '操作' }),
  ];
  return (
    <Panel
      title={t({ en: 'Revisions', zh: '修订记录' })}
      actions={
        <>
          {search}
          <Button
            small
            blocked={
              (from === undefined || to === undefined) &&
              t({ en: 'Select two revisions.', zh: '请选择两个修订。' })
            }
            onClick={() =>
              router.push(`/clusters/${clusterId}/config/revisions/compare?from=${from}&to=${to}`)
            }
          >
            {t({ en: 'Compare selected', zh: '比较所选两个修订' })}
          </Button>
        </>
      }
    >
      <Table label={t({ en: 'Revisions', zh: '修订记录' })} heads={heads}>
        {shown.map((revision) => (
          <Row
            key={revision.number}
            revision={revision}
            newest={revision.number === newest}
            chosen={chosen.includes(revision.number)}
            onChoose={(on) => choose(revision.number, on)}
          />
        ))}
      </Table>
      {footer}
    </Panel>
  );
}

interface RowProps {
  revision: ListedRevision;
  newest: boolean;
  chosen: boolean;
  onChoose: (on: boolean) => void;
}

function Row({ revision, newest, chosen, onChoose }: RowProps) {
  const t = useT();
  const { clusterId, mayEdit } = useConfig();
  const { number, status, author, createdAt } = revision;
  return (
    <tr className="*:align-middle">
      <Td>
        <input
          type="checkbox"
          aria-label={t({ en: `Choose revision ${number}`, zh: `选择修订 ${number}` })}
          checked={chosen}
          onChange={(event) => onChoose(event.target.checked)}
        />
      </Td>
      <Td>
        <Link className="text-accent underline" href={`/clusters/${clusterId}/config/revisions/${number}`}>
          {number}
        </Link>
      </Td>
      <Td className="w-1/2">
        <RevisionChange revision={revision} />
      </Td>
      <Td className="whitespace-nowrap">
        <Badge tone={revisionStates[status].tone}>{t(revisionStates[status].text)}</Badge>
        {newest ? <span className="ml-2 text-xs text-muted">{t({ en: 'current', zh: '当前' })}</span> : null}
      </Td>
      <Td>
        <span className="block max-w-28 truncate" title={author}>
          {author}
        </span>
      </Td>
      <Td className="whitespace-nowrap">
        <Time at={createdAt} />
      </Td>
      <Td className="py-0.5!">
        <div className="flex flex-wrap gap-1">
          {mayEdit && status === 'applied' && !newest ? <RevertButton number={number} /> : null}
          {mayEdit && status === 'failed' ? <SetAside number={number} /> : null}
        </div>
      </Td>
    </tr>
  );
}

function SetAside({ number }: { number: number }) {
  const t = useT();
  const { clusterId } = useConfig();
  const setting = useAction('discardRevision', {
    success: { en: 'Revision dismissed.', zh: '已搁置该修订。' },
  });
  return (
    <>
      <Button small kind="quiet" busy={setting.busy} onClick={() => setting.run({ clusterId, number })}>
        {t({ en: 'Dismiss', zh: '搁置' })}
      </Button>
      <ErrorNotice error={setting.error} />
    </>
  );
}
