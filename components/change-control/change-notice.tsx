import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { Time } from '@/components/ui/time';
import { freezeOf, rulesOf } from '@/lib/change-control/rules';
import { rulesPath } from '@/lib/change-control/words';
import { getT } from '@/lib/core/i18n/locale';
import { counted } from '@/lib/core/text';
import { openRequests } from '@/lib/page-data/cluster-values';

/** Shows on every tab of a cluster that it is frozen, or that runs are waiting. */
export async function ChangeNotice({ clusterId }: { clusterId: string }) {
  const [t, rules, open] = await Promise.all([getT(), rulesOf(clusterId), openRequests(clusterId)]);
  const freeze = freezeOf(rules);
  if (!freeze && open === 0) return null;
  return (
    <Notice
      action={
        <Link className="text-accent underline" href={rulesPath(clusterId)}>
          {t({ en: 'Change control', zh: '变更管控' })}
        </Link>
      }
    >
      {freeze?.to ? (
        <p>
          {t({ en: 'Disruptive changes are frozen until ', zh: '影响业务的变更已冻结，结束时间：' })}
          <Time at={freeze.to} exact />
        </p>
      ) : null}
      {freeze?.to === null ? (
        <p>
          {t({
            en: 'A change freeze blocks disruptive changes for at least the next five weeks.',
            zh: '影响业务的变更已冻结，至少持续五周。',
          })}
        </p>
      ) : null}
      {open > 0 ? (
        <p>
          {t({
            en: `${counted(open, 'request is', 'requests are')} waiting for approval or a start time.`,
            zh: `有 ${open} 个申请正在等待审批或开始时间。`,
          })}
        </p>
      ) : null}
    </Notice>
  );
}
