import { cache, type ReactNode } from 'react';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { type FeatureName, featureState, features, featuresOf } from '@/lib/cluster/compatibility/features';
import { disabledFindings, oldVersionFindings } from '@/lib/cluster/compatibility/findings';
import { getT } from '@/lib/core/i18n/locale';
import type { Text } from '@/lib/core/text';
import { compatibilityReport } from '@/lib/page-data/cluster-values';

const reportOf = cache(compatibilityReport);

async function CompatibilityNotice({ clusterId, text }: { clusterId: string; text: Text }) {
  const t = await getT();
  const link = (
    <Link className="underline" href={`/clusters/${clusterId}/upgrade/compatibility`}>
      {t({ en: 'See the compatibility check', zh: '查看兼容性检查' })}
    </Link>
  );
  return (
    <Notice kind="warning" action={link}>
      {t(text)}
    </Notice>
  );
}

/** Returns whether the last compatibility check leaves a feature enabled. */
export async function isEnabled(clusterId: string, feature: FeatureName): Promise<boolean> {
  return featureState(await reportOf(clusterId), feature).state !== 'disabled';
}

/** Shows its children, or the reason why the compatibility check disabled the feature. */
export async function FeatureGate(props: { clusterId: string; feature: FeatureName; children?: ReactNode }) {
  const [finding] = disabledFindings(await reportOf(props.clusterId), props.feature);
  return finding ? (
    <CompatibilityNotice clusterId={props.clusterId} text={finding.message} />
  ) : (
    props.children
  );
}

/** Warns about an old server version, and about disabled features that this version should support. */
export async function ServerWarnings({ clusterId }: { clusterId: string }) {
  const report = await reportOf(clusterId);
  const titles = featuresOf(report)
    .filter((name) => {
      const { state, expected } = featureState(report, name);
      return state === 'disabled' && !expected;
    })
    .map((name) => features[name].title);
  const disabled = {
    en: `This DolphinDB version lacks functions that Deck needs, so these features are disabled: ${titles.map(({ en }) => en).join('; ')}.`,
    zh: `此 DolphinDB 版本缺少 Deck 所需的函数，以下功能已停用：${titles.map(({ zh }) => zh).join('；')}。`,
  };
  const old = oldVersionFindings(report?.nodes.map(({ version }) => version) ?? []);
  return [...old.map(({ message }) => message), ...(titles.length > 0 ? [disabled] : [])].map((text) => (
    <CompatibilityNotice key={text.en} clusterId={clusterId} text={text} />
  ));
}
