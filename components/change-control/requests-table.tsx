import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import type { RequestSummary } from '@/lib/change-control/schemas';
import { requestPath } from '@/lib/change-control/words';
import { actorName } from '@/lib/core/format/actor-name';
import { getT } from '@/lib/core/i18n/locale';
import { stateWords } from './words';

const heads = [
  { en: 'Request', zh: '申请' },
  { en: 'State', zh: '状态' },
  { en: 'Requested by', zh: '申请人' },
  { en: 'Approved by', zh: '审批人' },
  { en: 'Start time', zh: '开始时间' },
  { en: 'Requested', zh: '申请时间' },
];

export async function RequestsTable({
  requests,
  withCluster,
}: {
  requests: RequestSummary[];
  withCluster?: boolean;
}) {
  const t = await getT();
  const all = withCluster ? [...heads, { en: 'Cluster', zh: '集群' }] : heads;
  return (
    <Table stack label={t({ en: 'Requests', zh: '申请' })} heads={all.map(t)}>
      {requests.map((request) => (
        <tr key={request.id}>
          <Td phone="wide">
            <Link className="text-accent hover:underline" href={requestPath(request.id)}>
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
          {withCluster ? <Td>{request.clusterName}</Td> : null}
        </tr>
      ))}
    </Table>
  );
}
