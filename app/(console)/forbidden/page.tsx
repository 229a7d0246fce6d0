import { Notice } from '@/components/ui/notice';
import { type RoleName, roleNames, roles } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';

export default async function ForbiddenPage({
  searchParams,
}: {
  searchParams: Promise<{ needs?: string; on?: string }>;
}) {
  const user = await pageUser('viewer', 'any');
  const [t, { needs, on }] = await Promise.all([getT(), searchParams]);
  const needed: RoleName = roles.find((role) => role === needs) ?? 'administrator';
  const isLimited = !user.access.deck || Object.keys(user.access.clusters).length > 0;
  const where =
    on === 'deck'
      ? { en: 'for all clusters', zh: '所有集群' }
      : { en: 'for this cluster or for all clusters', zh: '该集群或所有集群' };
  return (
    <Notice
      kind="warning"
      title={t({ en: 'You do not have access to this page.', zh: '您的角色无权访问此页面。' })}
    >
      {t(
        isLimited
          ? {
              en: `To open this page, you need the ${roleNames[needed].en} role ${where.en}. An administrator can change your roles in Administration → Users.`,
              zh: `需要对${where.zh}具有“${roleNames[needed].zh}”角色。管理员可在“系统管理 → 用户”中调整。`,
            }
          : {
              en: `This page requires the ${roleNames[needed].en} role, and you have the ${roleNames[user.role].en} role. An administrator can change your role in Administration → Users.`,
              zh: `需要“${roleNames[needed].zh}”角色，您的角色是“${roleNames[user.role].zh}”。管理员可在“系统管理 → 用户”中调整。`,
            },
      )}
    </Notice>
  );
}
