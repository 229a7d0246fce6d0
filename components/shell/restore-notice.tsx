import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { getT } from '@/lib/core/i18n/locale';
import { holdSummary, RECOVERY_PATH } from '@/lib/deck-recovery/restore/words';

/** Shown to everyone, because their tokens and requests wait too. */
export async function RestoreNotice({ count, mayConfirm }: { count: number; mayConfirm: boolean }) {
  const t = await getT();
  const review = mayConfirm && (
    <Link className={buttonClass('plain', true)} href={RECOVERY_PATH}>
      {t({ en: `Review (${count})`, zh: `查看并确认（${count}）` })}
    </Link>
  );
  return (
    <div className="mb-4">
      <Notice
        kind="warning"
        title={t({ en: 'Deck was restored from a backup', zh: 'Deck 已从备份恢复' })}
        action={review}
      >
        {t(holdSummary)}
      </Notice>
    </div>
  );
}
