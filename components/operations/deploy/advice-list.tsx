'use client';

import { Button } from '@/components/ui/button';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import { following, keyOf, type Suggestion, valueNow } from '@/lib/core/lint/suggestion';
import type { ClusterSpec } from '@/lib/core/topology/spec';

interface Props {
  advice: Suggestion[];
  spec: ClusterSpec;
  onChange: (spec: ClusterSpec) => void;
}

/** Values suggested by the host facts and the licence, each applied with one click. */
export function AdviceList({ advice, spec, onChange }: Props) {
  const t = useT();
  const open = advice.filter((a) => valueNow(spec, a) !== a.value);
  if (open.length === 0) return null;
  return (
    <Panel
      title={t({ en: 'Recommended values', zh: '建议值' })}
      actions={
        <Button small onClick={() => onChange(following(spec, open))}>
          {t({ en: 'Apply all', zh: '全部采用' })}
        </Button>
      }
    >
      <ul className="divide-y divide-line">
        {open.map((a) => (
          <li key={keyOf(a)} className="flex items-start gap-2 px-3 py-2">
            <div className="min-w-0 flex-1">
              <p className="break-all font-mono text-sm">
                {a.qualifier ? `${a.qualifier}.` : ''}
                {a.name}: {valueNow(spec, a) ?? '–'} → {a.value}
              </p>
              <p className="text-xs text-muted">
                {a.file} · {t(a.reason)}
              </p>
            </div>
            <Button small onClick={() => onChange(following(spec, [a]))}>
              {t({ en: 'Apply', zh: '采用' })}
            </Button>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
