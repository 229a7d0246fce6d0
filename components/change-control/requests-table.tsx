'use client';

import type { ReactNode } from 'react';
import { EnvironmentBadge } from '@/components/cluster/environment/badge';
import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import type { RequestSummary } from '@/lib/change-control/schemas';
import { requestPath } from '@/lib/change-control/words';
import { actorName } from '@/lib/core/format/actor-name';
import { useT } from '@/lib/core/i18n/client';
import { stateWords } from './words';

const heads = [
  { en: 'Request', zh: '申请' },
  { en: 'State', zh: '状态' },
  { en: 'Requested by', zh: '申请人' },
  { en: 'Approved by', zh: '审批人' },
  { en: 'Start time', zh: '开始时间' },
  { en: 'Requested', zh: '申请时间' },
];

export function RequestsTable({
  requests,
  withCluster,
}: {
  requests: RequestSummary[];
  withCluster?: boolean;
}): ReactNode {
  const t = useT();
  const list = useShortList(requests, {
    size: 8,
    search: {
      label: t({ en: 'Search requests', zh: '搜索申请' }),
      textOf: ({ title, state, requestedBy, clusterName }) =>
        [t(title), t(stateWords[state].text), requestedBy, clusterName].join(' '),
    },
  });
  const all = withCluster ? [...heads, { en: 'Cluster', zh: '集群' }] : heads;
  return (
    <>
      {list.search ? <div className="px-3 py-2">{list.search}</div> : null}
      <Table stack label={t({ en: 'Requests', zh: '申请' })} heads={all.map(t)}>
        {list.shown.map((request) => (
          <tr key={request.id} className="xl:whitespace-nowrap">
            <Td
              phone="wide"
              className="md:min-w-32 xl:w-full xl:min-w-48 xl:max-w-0"
              title={t(request.title)}
            >
              <Link
                className="text-accent hover:underline xl:block xl:truncate"
                href={requestPath(request.id)}
              >
                {t(request.title)}
              </Link>
            </Td>
            <Td>
              <Badge tone={stateWords[request.state].tone}>{t(stateWords[request.state].text)}</Badge>
            </Td>
            <Td>{t(actorName(request.requestedBy))}</Td>
            <Td phone="hidden">{t(actorName(request.approvedBy ?? '–'))}</Td>
            <Td phone="hidden">{request.startAt ? <Time at={request.startAt} exact /> : '–'}</Td>
            <Td>
              <Time at={request.createdAt} />
            </Td>
            {withCluster ? (
              <Td>
                {request.clusterName} <EnvironmentBadge environment={request.environment} />
              </Td>
            ) : null}
          </tr>
        ))}
      </Table>
      {list.footer}
    </>
  );
}
