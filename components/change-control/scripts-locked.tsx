import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { rulesPath } from '@/lib/change-control/words';
import { getT } from '@/lib/core/i18n/locale';

/** Tells a user, before they type a script, that it would be blocked. */
export async function ScriptsLocked({ clusterId }: { clusterId: string }) {
  const t = await getT();
  return (
    <Notice
      kind="warning"
      title={t({ en: 'Scripts are locked', zh: '脚本执行已锁定' })}
      action={
        <Link className="text-accent underline" href={rulesPath(clusterId)}>
          {t({ en: 'Show the lock', zh: '查看锁定设置' })}
        </Link>
      }
    >
      {t({
        en: 'Change control blocks scripts under this cluster’s administrator account. An administrator can unlock them for one hour. Reload this page after the lock ends.',
        zh: '变更管控禁止以该集群的管理员账户执行脚本。管理员可以解锁一小时。锁定解除后请刷新本页。',
      })}
    </Notice>
  );
}
