import type { ReactNode } from 'react';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { awaitingApproval } from '@/lib/change-control/approvers';
import { requestPath } from '@/lib/change-control/words';
import { getT } from '@/lib/core/i18n/locale';
import { counted } from '@/lib/core/text';
import type { SessionUser } from '@/lib/identity/auth/session';

/** Tells a user on every page of the requests that they can approve. */
export async function ApprovalNotice({ user }: { user: SessionUser }): Promise<ReactNode> {
  const ids = await awaitingApproval({ userId: user.id, userName: user.name, access: user.access });
  const [first, second] = ids;
  if (!first) return null;
  const t = await getT();
  const show = (
    <Link className={buttonClass('plain', true)} href={second ? '/runs' : requestPath(first)}>
      {t({ en: 'Show', zh: '查看' })}
    </Link>
  );
  return (
    <div className="mb-4 print:hidden">
      <Notice action={show}>
        {t({
          en: `${counted(ids.length, 'request needs', 'requests need')} your approval.`,
          zh: `有 ${ids.length} 个申请需要您审批。`,
        })}
      </Notice>
    </div>
  );
}
