'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { cx } from '@/components/ui/cx';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { UpgradeMethod } from '@/lib/operations/upgrade/schemas';
import type { MethodAdvice } from '@/lib/operations/upgrade/view';
import { methodNames } from './words';

const about: Record<UpgradeMethod, Text> = {
  own: {
    en: 'The whole cluster stops once. Deck prepares every host first, to keep the downtime short.',
    zh: '整个集群停机一次。Deck 会先在各主机上做好准备，以缩短停机时间。',
  },
  rolling: {
    en: 'One host stops at a time, and clients reconnect to the others.',
    zh: '每次只停一台主机，客户端可重连到其他主机。',
  },
  'script-offline': {
    en: 'The cluster stays stopped while the script unpacks the package. An interruption leaves old and new files mixed.',
    zh: '脚本解压安装包期间集群保持停机。若中断，新旧文件会混杂。',
  },
  'script-online': {
    en: 'The cluster also stays stopped during the download. Each host needs wget and internet access.',
    zh: '下载期间集群同样保持停机。每台主机需要 wget 并能访问外网。',
  },
};

interface Props {
  value: UpgradeMethod;
  advice: MethodAdvice;
  /** upgrade.sh does not support containers. */
  containerized: boolean;
  disabled: boolean;
  onChange: (value: UpgradeMethod) => void;
}

function Method({ id, value, advice, onChange }: Props & { id: UpgradeMethod }): ReactNode {
  const t = useT();
  const note = id === 'rolling' && advice.note;
  const isRuledOut = id === 'rolling' && advice.cannotRoll;
  return (
    <label
      className={cx(
        'flex items-start gap-2 rounded border p-3',
        value === id ? 'border-accent ring-1 ring-accent' : 'border-line',
        isRuledOut ? 'bg-ground text-muted' : 'cursor-pointer',
      )}
    >
      <input
        type="radio"
        name="method"
        className="mt-1"
        checked={value === id}
        disabled={isRuledOut}
        aria-label={t(methodNames[id])}
        aria-describedby={`mark-${id} about-${id}`}
        onChange={() => onChange(id)}
      />
      <span className="flex min-w-0 flex-col gap-1">
        <span className="flex flex-wrap items-center gap-x-2">
          <span className="font-medium">{t(methodNames[id])}</span>
          <span id={`mark-${id}`} className="flex">
            {id === advice.method ? (
              <Badge tone="running">{t({ en: 'recommended', zh: '推荐' })}</Badge>
            ) : null}
            {isRuledOut ? <Badge>{t({ en: 'not possible', zh: '不可用' })}</Badge> : null}
          </span>
        </span>
        <span id={`about-${id}`} className="flex flex-col gap-1 text-sm text-muted">
          {isRuledOut ? null : <span>{t(about[id])}</span>}
          {note ? <span>{t({ en: `${note.en}.`, zh: `${note.zh}。` })}</span> : null}
        </span>
      </span>
    </label>
  );
}

/** A cluster's upgrade methods, the recommended one first. */
export function MethodField(props: Props): ReactNode {
  const { value, advice, containerized, disabled } = props;
  const t = useT();
  const cards = (...ids: UpgradeMethod[]) => (
    <div className="mt-1 grid gap-2 lg:grid-cols-2">
      {ids.map((id) => (
        <Method key={id} id={id} {...props} />
      ))}
    </div>
  );
  return (
    <fieldset disabled={disabled} className="flex flex-col gap-2">
      <legend className="font-medium">{t({ en: 'Method', zh: '升级方式' })}</legend>
      {cards(advice.method, advice.method === 'own' ? 'rolling' : 'own')}
      {containerized ? null : (
        <details open={value.startsWith('script')}>
          <summary className="w-fit text-sm text-muted">
            {t({ en: 'Use DolphinDB’s upgrade.sh', zh: '使用官方 upgrade.sh 脚本' })}
          </summary>
          {cards('script-offline', 'script-online')}
        </details>
      )}
    </fieldset>
  );
}
