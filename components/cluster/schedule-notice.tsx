import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { getT } from '@/lib/core/i18n/locale';
import { scheduleWarnings } from '@/lib/table-backups/policies/schedule-warnings';

/** Shows on every tab of a cluster that a stored schedule is ambiguous. */
export async function ScheduleNotice({ clusterId }: { clusterId: string }) {
  const [t, warnings] = await Promise.all([getT(), scheduleWarnings(clusterId)]);
  if (warnings.length === 0) return null;
  return (
    <Notice
      kind="warning"
      title={t({ en: 'A schedule may apply at the wrong time', zh: '定时设置的生效时间可能与预期不符' })}
    >
      {warnings.map(({ subject, text, href }) => (
        <p key={subject.en}>
          <Link className="text-accent underline" href={href}>
            {t(subject)}
          </Link>
          {t({ en: `: ${text.en}`, zh: `：${text.zh}` })}
        </p>
      ))}
    </Notice>
  );
}
