'use client';

import type { ReactNode } from 'react';
import { useHostLabel } from '@/components/ui/host-names';
import { useT } from '@/lib/core/i18n/client';
import { type Text, withSentence } from '@/lib/core/text';
import type { UpgradeView } from '@/lib/operations/upgrade/view';

function changesOf(
  { untouched, hosts, from, to }: UpgradeView,
  labelOf: (address: string) => string,
): Text | undefined {
  if (untouched)
    return {
      en: 'No node was stopped, and no binaries were replaced.',
      zh: '尚未停止任何节点，也未替换任何程序。',
    };
  const on = (programs: UpgradeView['hosts'][number]['programs'], { en, zh }: Text): Text | undefined => {
    const named = hosts.flatMap((each) => (each.programs === programs ? labelOf(each.host) : []));
    if (named.length === 0) return undefined;
    if (named.length === hosts.length) return { en: `${en} every host.`, zh: `所有主机${zh}。` };
    return { en: `${en} ${named.join(', ')}.`, zh: `${named.join('、')} ${zh}。` };
  };
  return [
    on('new', { en: `Version ${to} is installed on`, zh: `已安装 ${to}` }),
    on('mixed', { en: 'The binaries are partly replaced on', zh: '的程序只替换了一部分' }),
    on('old', { en: `Version ${from} is on`, zh: `上为 ${from}` }),
  ].reduce((all, next) => (all ? withSentence(all, next) : next));
}

/** Says what an upgrade or a rollback that has stopped has changed on the hosts. */
export function HostChanges({ upgrade }: { upgrade: UpgradeView }): ReactNode {
  const t = useT();
  const labelOf = useHostLabel();
  const { state, hosts } = upgrade;
  if (!['paused', 'failed', 'rollback-failed'].includes(state)) return null;
  // Only at a pause is every host in service, so that installed means running.
  const isMixed = state === 'paused' && new Set(hosts.map(({ programs }) => programs)).size > 1;
  const changes = changesOf(upgrade, labelOf);
  return (
    <>
      {isMixed ? (
        <strong className="text-attention">
          {t({ en: 'This cluster is running two versions. ', zh: '该集群中两个版本并存。' })}
        </strong>
      ) : null}
      {changes ? t(changes) : null}
    </>
  );
}
