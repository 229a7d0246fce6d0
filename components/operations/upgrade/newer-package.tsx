'use client';

import type { ReactNode } from 'react';
import { AddImage, type ForImages } from '@/components/inventory/packages/add-image';
import { AddPackage } from '@/components/inventory/packages/add-package';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import type { UpgradePage } from '@/lib/operations/upgrade/view';

export interface PackageSources extends ForImages {
  base: string;
}

interface Props {
  view: UpgradePage;
  /** Absent for users who may not add packages. */
  sources: PackageSources | undefined;
  /** The package that was just added is no upgrade for this cluster. */
  isUnfit: boolean;
  done: (id: string) => void;
}

/** Adds the package or image to upgrade to. */
export function NewerPackage({ view: { current, containerized }, sources, isUnfit, done }: Props): ReactNode {
  const t = useT();
  const needed = containerized
    ? t({
        en: `An upgrade needs an image newer than ${current}.`,
        zh: `升级需要版本高于 ${current} 的镜像。`,
      })
    : t({
        en: `An upgrade needs a package newer than ${current}, of the same build (standard, ABI or JIT).`,
        zh: `升级需要版本高于 ${current} 且类型相同（标准版、ABI 或 JIT）的安装包。`,
      });
  const Add = containerized ? AddImage : AddPackage;
  return (
    <div className="max-w-7xl">
      <div className={sources ? 'space-y-3 px-4 pt-4' : 'p-4'}>
        <p>
          {needed}
          {current.includes('JIT')
            ? t({ en: ' From 3.00.6, the ABI build replaces JIT.', zh: '自 3.00.6 起，ABI 版取代 JIT 版。' })
            : null}
          {sources ? null : t({ en: ' Ask a Deck-wide operator to add one.', zh: '请联系全局操作员添加。' })}
        </p>
        {isUnfit ? (
          <Notice kind="warning">
            {t({
              en: 'That one was saved under Packages, but it is not a newer version of the same build. Add another.',
              zh: '已保存到“安装包”页，但它不是同类型的更高版本，请另行添加。',
            })}
          </Notice>
        ) : null}
      </div>
      {sources ? <Add {...sources} done={done} /> : null}
    </div>
  );
}
