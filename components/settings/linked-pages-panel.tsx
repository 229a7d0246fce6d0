import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';

const PAGES = [
  {
    href: '/settings/audit-forwarding',
    label: { en: 'Audit forwarding', zh: '审计转发' },
    about: { en: 'Send the audit log to a syslog server.', zh: '将审计日志发送到 syslog 服务器。' },
  },
  {
    href: '/settings/offsite',
    label: { en: 'Off-site targets', zh: '异地存储目标' },
    about: {
      en: 'Copy table backups to another host or to S3-compatible storage.',
      zh: '将库表备份复制到其他主机或 S3 兼容存储。',
    },
  },
];

/** Links to the administrator's settings that have pages of their own. */
export async function LinkedPagesPanel() {
  const t = await getT();
  return (
    <Panel title={t({ en: 'Other systems', zh: '外部系统' })}>
      <ul className="flex flex-col gap-2 p-4">
        {PAGES.map(({ href, label, about }) => (
          <li key={href}>
            <Link href={href} className="underline">
              {t(label)}
            </Link>
            <span className="ml-3 text-muted">{t(about)}</span>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
