'use client';

import { useRouter } from 'next/navigation';
import { useToast } from '@/components/ui/toast';
import type { Revert } from '@/lib/cluster/revisions/history';
import { useT } from '@/lib/core/i18n/client';
import { useConfig } from './config-provider';
import { ReviewButton } from './review-button';

/** Opens the review of the change that reverts to a revision. */
export function RevertButton({ number }: { number: number }) {
  const t = useT();
  const { clusterId, putUp } = useConfig();
  const toast = useToast();
  const router = useRouter();
  const show = async (back: Revert) => {
    if (back.way === 'nodes') router.push(`/clusters/${clusterId}/config/setup?back=${number}`);
    else if (back.change.documents.length > 0) await putUp(back.change);
    else
      toast(
        'info',
        t({
          en: 'The current configuration already matches this revision.',
          zh: '集群当前配置与该修订一致。',
        }),
      );
  };
  return (
    <ReviewButton
      quiet
      name="reviewRevert"
      input={{ clusterId, number }}
      done={show}
      title={t({ en: `Revert to revision ${number}`, zh: `恢复到修订 ${number}` })}
    >
      {t({ en: 'Revert to this', zh: '恢复到此修订' })}
      <span className="sr-only">{t({ en: ` revision ${number}`, zh: ` ${number}` })}</span>
    </ReviewButton>
  );
}
