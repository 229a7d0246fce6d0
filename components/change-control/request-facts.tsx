import { Fragment, type ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { Time } from '@/components/ui/time';
import type { RequestView } from '@/lib/change-control/schemas';
import { actorName } from '@/lib/core/format/actor-name';
import { getLocale, getT } from '@/lib/core/i18n/locale';
import type { Text } from '@/lib/core/text';
import { detailWords, valueWords } from '@/lib/platform/audit/details';
import { stateWords } from './words';

const byAt = (name: string | null, at: string | null) =>
  name && at ? (
    <>
      {name} · <Time at={at} exact />
    </>
  ) : null;

/** Lists, objects and booleans are stored as JSON, and text as it is. */
function parsed(value: string): unknown {
  try {
    return /^([[{]|true$|false$)/.test(value) ? JSON.parse(value) : value;
  } catch {
    return value;
  }
}

/** Who requested what, who decided, and when the run starts. */
export async function RequestFacts({ request }: { request: RequestView }) {
  const t = await getT();
  const locale = await getLocale();
  const named = (name: string | null) => name && t(actorName(name));
  const { state, startAt, review } = request;
  const { tone, text } = stateWords[state];
  const pending = state === 'pending';
  const cluster = (
    <Link className="text-accent hover:underline" href={`/clusters/${request.clusterId}`}>
      {request.clusterName}
    </Link>
  );
  const badge = <Badge tone={tone}>{t(text)}</Badge>;
  const start = startAt ? (
    <Time at={startAt} exact />
  ) : (
    pending && t({ en: 'As soon as it is approved', zh: '批准后立即执行' })
  );
  const expiry = pending ? <Time at={request.expiresAt} exact /> : null;
  // A setting's changes show the same values.
  const options = (review.changes ? [] : review.parameters)
    .filter(([name, value]) => name !== 'note' || value !== request.note)
    .map(([name, value]) => [t(detailWords(name)), valueWords(parsed(value), locale, name)])
    .filter(([, value]) => value !== '')
    .map((pair) => pair.join(t({ en: ': ', zh: '：' })));
  const closer =
    state === 'withdrawn' ? { en: 'Withdrawn by', zh: '撤回人' } : { en: 'Rejected by', zh: '驳回人' };
  const rows: [Text, ReactNode][] = [
    [{ en: 'State', zh: '状态' }, badge],
    [{ en: 'Cluster', zh: '集群' }, cluster],
    [{ en: 'Requested by', zh: '申请人' }, byAt(named(request.requestedBy), request.createdAt)],
    [{ en: 'Note', zh: '备注' }, request.note],
    [{ en: 'Approved by', zh: '审批人' }, byAt(named(request.approvedBy), request.approvedAt)],
    [closer, byAt(named(request.closedBy), request.endedAt)],
    [{ en: 'Comment', zh: '审批意见' }, request.comment],
    [{ en: 'Start time', zh: '开始时间' }, start],
    [{ en: 'Expires', zh: '过期时间' }, expiry],
    [{ en: 'Freeze overridden by', zh: '强制执行人' }, named(request.overriddenBy)],
    [{ en: 'Reason to override the freeze', zh: '强制执行的原因' }, request.overrideReason],
    [{ en: 'Options', zh: '选项' }, options.join('\n')],
  ];
  return (
    <Panel>
      <dl className="grid grid-cols-[max-content_1fr] gap-x-6 gap-y-1.5 px-4 py-3">
        {rows
          .filter(([, value]) => value)
          .map(([label, value]) => (
            <Fragment key={label.en}>
              <dt className="text-muted">{t(label)}</dt>
              <dd className="min-w-0 whitespace-pre-line break-words">{value}</dd>
            </Fragment>
          ))}
      </dl>
    </Panel>
  );
}
