'use client';

import type { ReactNode } from 'react';
import { CheckboxField, FieldGroup, type FieldProps } from '@/components/ui/field';
import { Radios } from '@/components/ui/radios';
import { toggled } from '@/components/ui/toggled';
import { useObjects } from './add-right';

const scopes = {
  all: { en: 'All databases, including future ones', zh: '全部数据库（含今后创建的）' },
  chosen: { en: 'Chosen databases, including their future tables', zh: '指定的数据库（含其中今后创建的表）' },
};

interface Props extends Pick<FieldProps, 'error' | 'field'> {
  clusterId: string;
  /** Undefined for all. */
  chosen: string[] | undefined;
  onChange: (chosen: string[] | undefined) => void;
}

/** Chooses all of a cluster's databases, or some. */
export function DatabaseChoice({ clusterId, chosen, onChange, ...group }: Props): ReactNode {
  const found = useObjects(clusterId)?.database;
  const none = found?.names.length === 0 && { en: 'The cluster has none yet.', zh: '集群中还没有数据库。' };
  const loading = !found && { en: 'Loading…', zh: '正在读取…' };
  return (
    <FieldGroup
      {...group}
      label={{ en: 'Databases', zh: '数据库' }}
      help={chosen && (found?.unread ?? (none || loading))}
    >
      <Radios
        name="scope"
        words={scopes}
        value={chosen ? 'chosen' : 'all'}
        onChange={(scope) => onChange(scope === 'all' ? undefined : [])}
      />
      {chosen ? (
        <div className="flex max-h-40 flex-col gap-1 overflow-y-auto py-1 pl-6 font-mono text-sm wrap-anywhere">
          {/* A ticked database may have been dropped since. */}
          {[...new Set([...(found?.names ?? []), ...chosen])].map((path) => (
            <CheckboxField
              key={path}
              label={path}
              checked={chosen.includes(path)}
              onChange={() => onChange(toggled(chosen, path))}
            />
          ))}
        </div>
      ) : null}
    </FieldGroup>
  );
}
