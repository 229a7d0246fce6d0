import { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy } from '@/lib/core/text';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { UpgradeMethod } from '../schemas';
import { scriptModeOf } from '../vendor-script/check-script';

interface Runtime {
  /** The cluster runs in containers. */
  containerized: boolean;
  /** The upgrade target is an image. */
  image: boolean;
  method: UpgradeMethod;
}

/** Throws UPGRADE-METHOD unless the layout can be upgraded in this way. */
export function requireMethod(layout: Pick<ClusterSpec, 'nodes'>, method: UpgradeMethod): void {
  const { rolling, controllers } = capabilitiesOf(layout);
  const remedy: Remedy = {
    en: 'Choose the method “All at once”, which is “own” in the API.',
    zh: '请选择“停机升级”（API 中为 own）。',
    targets: ['operation upgrade method=own'],
  };
  if (method === 'rolling' && !rolling)
    throw new AppError('UPGRADE-METHOD', {
      en: 'A standalone server cannot have a rolling upgrade, because no other node serves clients while it is stopped.',
      zh: '单节点停止期间没有其他节点提供服务，因此无法滚动升级。',
      remedy,
    });
  if (scriptModeOf(method) && !controllers)
    throw new AppError('UPGRADE-METHOD', {
      en: 'Deck does not run upgrade.sh for a standalone server, because the script writes into the directory that holds its data.',
      zh: 'upgrade.sh 会直接写入单节点存放数据的目录，因此 Deck 不对单节点使用该脚本。',
      remedy,
    });
}

/** Checks that the target fits the cluster: an image for containers, a package otherwise. */
export function runtimeChecks({ containerized, image, method }: Runtime): Finding[] {
  if (containerized !== image)
    return [
      containerized
        ? finding.error('UPGRADE-RUNTIME', {
            en: 'The cluster runs in containers, so the upgrade needs a container image, not an installation package',
            zh: '该集群在容器中运行，需要镜像而不是安装包',
          })
        : finding.error('UPGRADE-RUNTIME', {
            en: 'The cluster runs directly on its hosts and needs a package, not an image',
            zh: '该集群直接在主机上运行，升级需要安装包而不是镜像',
          }),
    ];
  if (!containerized || !scriptModeOf(method)) return [];
  return [
    finding.error('UPGRADE-RUNTIME', {
      en: 'upgrade.sh does not support containers',
      zh: 'upgrade.sh 不支持容器',
      remedy: {
        en: 'Choose the method “All at once”.',
        zh: '请选择“停机升级”。',
        targets: ['operation upgrade method=own'],
      },
    }),
  ];
}
