'use client';

import { FindingList } from '@/components/ui/finding-list';
import { useWhen } from '@/components/ui/time';
import { actorName } from '@/lib/core/format/actor-name';
import { useT } from '@/lib/core/i18n/client';
import type { UpgradeView } from '@/lib/operations/upgrade/view';
import { methodNames } from './words';

/** How, when and by whom an upgrade was started, and what its checks found. */
export function StartDetails({ upgrade }: { upgrade: UpgradeView }) {
  const t = useT();
  const { createdBy } = upgrade;
  const when = useWhen();
  const at = when.time(upgrade.createdAt);
  const way = t(methodNames[upgrade.method]);
  return (
    <details className="text-sm">
      <summary className="w-fit text-muted">
        {t({ en: 'How this upgrade started', zh: '升级开始时的信息' })}
      </summary>
      <p className="px-4 pt-1">
        {t({
          en: `From ${upgrade.from} to ${upgrade.to}. Method: ${way}. Started by ${createdBy}, ${at}.`,
          zh: `从 ${upgrade.from} 升级到 ${upgrade.to}。升级方式：${way}。${actorName(createdBy).zh} 于 ${at} 开始。`,
        })}
      </p>
      <FindingList findings={upgrade.findings} />
    </details>
  );
}
