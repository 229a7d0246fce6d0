'use client';

import { useState } from 'react';
import type { ForImages } from '@/components/inventory/packages/add-image';
import { AddPackage } from '@/components/inventory/packages/add-package';
import { Button } from '@/components/ui/button';
import { SelectField } from '@/components/ui/field';
import { lazily } from '@/components/ui/lazily';
import { Panel } from '@/components/ui/panel';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { PackageRow } from '@/lib/inventory/packages/schemas';
import { alreadyDeployed } from './step-save';

const AddImage = lazily(async () => ({
  default: (await import('@/components/inventory/packages/add-image')).AddImage,
}));

export interface ForPackages extends ForImages {
  base: string;
}

interface Props extends ForPackages {
  isFixed: boolean;
  packages: PackageRow[];
  inContainers: boolean;
  onRunIn: (containers: boolean) => void;
  chosen: string;
  onChoose: (id: string) => void;
  onAdded: (id: string) => void;
}

const ways = [
  {
    containers: false,
    name: { en: 'Binaries on the hosts', zh: '主机上的程序' },
    about: {
      en: 'Deck unpacks DolphinDB’s package on every host.',
      zh: '在每台主机上解压官方安装包。',
    },
  },
  {
    containers: true,
    name: { en: 'Containers', zh: '容器' },
    about: {
      en: 'Needs Docker Engine with Compose v2, and root access.',
      zh: '需要 Docker Engine（含 Compose v2）和 root 凭据。',
    },
  },
];

function RuntimeField({
  inContainers,
  onRunIn,
  isFixed,
}: Pick<Props, 'inContainers' | 'onRunIn' | 'isFixed'>) {
  const t = useT();
  return (
    <fieldset className="flex flex-col gap-2" disabled={isFixed}>
      <legend className="mb-1 font-medium">{t({ en: 'Nodes run as', zh: '节点运行方式' })}</legend>
      {ways.map(({ containers, name, about }) => (
        <label key={String(containers)} className="flex items-start gap-2">
          <input
            type="radio"
            name="runtime"
            className="mt-1"
            checked={inContainers === containers}
            aria-label={t(name)}
            aria-describedby={`runtime-${containers}`}
            onChange={() => onRunIn(containers)}
          />
          <span>
            <span>{t(name)}</span>
            <span id={`runtime-${containers}`} className="block text-muted">
              {t(about)}
            </span>
          </span>
        </label>
      ))}
    </fieldset>
  );
}

function useLabel() {
  const t = useT();
  return ({ fileName, version, variant, arch, image, source, sizeBytes }: PackageRow) => {
    const from =
      source === 'upload'
        ? `${t({ en: 'uploaded', zh: '已上传' })} ${formatBytes(sizeBytes)}`
        : t(
            image ? { en: 'pulled by hosts', zh: '主机拉取' } : { en: 'downloaded by hosts', zh: '主机下载' },
          );
    return [image ? fileName : `${version}${variant ? ` ${variant}` : ''}`, arch, from]
      .filter(Boolean)
      .join(' · ');
  };
}

/** Selects the package or image that nodes run from. A new one can be added here. */
export function PackagePanel({ isFixed, packages, inContainers, onRunIn, chosen, onChoose, ...rest }: Props) {
  const { onAdded, base, repository } = rest;
  const t = useT();
  const labelOf = useLabel();
  const offered = packages.filter(({ image }) => image === inContainers);
  const [wantsAnother, setAnother] = useState(false);
  const isAdding = !isFixed && (wantsAnother || offered.length === 0);
  const done = (id: string) => {
    onAdded(id);
    setAnother(false);
  };
  return (
    <Panel
      title={t({ en: 'Package', zh: '安装包' })}
      actions={
        offered.length > 0 ? (
          <Button
            small
            kind="quiet"
            blocked={isFixed && t(alreadyDeployed)}
            onClick={() => setAnother(!wantsAnother)}
          >
            {wantsAnother ? t({ en: 'Close', zh: '收起' }) : t({ en: 'Add another…', zh: '添加其他…' })}
          </Button>
        ) : undefined
      }
    >
      <div className="flex flex-col gap-4 p-4">
        <RuntimeField inContainers={inContainers} onRunIn={onRunIn} isFixed={isFixed} />
        {offered.length > 0 ? (
          <SelectField
            label={
              inContainers
                ? { en: 'Image to deploy', zh: '部署镜像' }
                : { en: 'Version to deploy', zh: '部署版本' }
            }
            className="max-w-xl"
            disabled={isFixed}
            value={chosen}
            onChange={(e) => onChoose(e.target.value)}
          >
            {offered.some((p) => p.id === chosen) ? null : (
              <option value={chosen}>{t({ en: 'not in the package list', zh: '不在安装包列表中' })}</option>
            )}
            {offered.map((p) => (
              <option key={p.id} value={p.id}>
                {labelOf(p)}
              </option>
            ))}
          </SelectField>
        ) : null}
      </div>
      {isAdding ? (
        // Once it is in use, the form stays even if someone else adds the first package.
        <div onChange={() => setAnother(true)}>
          {inContainers ? (
            <AddImage repository={repository} done={done} />
          ) : (
            <AddPackage base={base} done={done} />
          )}
        </div>
      ) : null}
    </Panel>
  );
}
