'use client';

import { useT } from '@/lib/core/i18n/client';
import type { UpgradeView } from '@/lib/operations/upgrade/view';

/** Warns that a rolling upgrade has stopped with two versions in the cluster, and explains the options. */
export function MixedVersions({ upgrade }: { upgrade: UpgradeView }) {
  const t = useT();
  const { rolling, state, hosts, from } = upgrade;
  const stands = state === 'paused' || state === 'failed';
  const named = (programs: 'old' | 'new', comma = ', ') =>
    hosts
      .filter((each) => each.programs === programs)
      .map(({ host }) => host)
      .join(comma);
  if (!rolling || !stands || !named('old') || !named('new')) return null;
  return (
    <>
      <strong className="text-attention">
        {t({ en: 'This cluster is running two versions.', zh: '该集群中两个版本并存。' })}
      </strong>{' '}
      {t({
        en: `Version ${from} is still on ${named('old')}. Continue soon, or roll back, which stops the whole cluster.`,
        zh: `${named('old', '、')} 仍为 ${from}。请尽快继续升级或回退，回退会停止整个集群。`,
      })}
    </>
  );
}
