import type { Finding } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import type { UpgradeMethod } from '../schemas';
import { scriptModeOf } from '../vendor-script/check-script';

interface Runtime {
  /** The cluster runs in containers. */
  containerized: boolean;
  /** The upgrade target is an image. */
  image: boolean;
  method: UpgradeMethod;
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
      remedy: { en: 'Choose the method “Deck replaces the binaries”.', zh: '请选择“由 Deck 替换程序”。' },
    }),
  ];
}
