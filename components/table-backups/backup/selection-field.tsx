'use client';

import type { Fields } from '@/components/form/use-fields';
import { CheckboxField, FieldGroup } from '@/components/ui/field';
import { Radios } from '@/components/ui/radios';
import { useT } from '@/lib/core/i18n/client';
import type { PolicyChoices } from '@/lib/table-backups/policies/view';
import type { Selection } from '@/lib/table-backups/restore-points/selection';

interface Props extends ReturnType<Fields<{ selection: null }>['group']> {
  databases: PolicyChoices['databases'];
  /** Null means all databases. */
  value: Selection | null;
  onChange: (value: Selection | null) => void;
}

const scopes = {
  all: { en: 'All databases, including new ones', zh: '全部数据库（含以后新建的）' },
  some: { en: 'Selected databases or tables', zh: '指定的数据库或表' },
};

export function SelectionField({ databases, value, onChange, ...named }: Props) {
  const t = useT();
  // Selected items that were dropped stay listed, so that they can be deselected.
  const paths = [
    ...new Set([...databases.map(({ path }) => path), ...(value ?? []).map(({ database }) => database)]),
  ];
  const row = (database: string) => {
    const chosen = value?.find((each) => each.database === database);
    const known = databases.find(({ path }) => path === database)?.tables ?? [];
    const tables = [...new Set([...known, ...(chosen?.tables ?? [])])];
    const ticked = chosen ? (chosen.tables ?? tables) : [];
    const set = (next?: Selection[number]) =>
      onChange([...(value ?? []).filter((each) => each !== chosen), ...(next ? [next] : [])]);
    const tick = (table: string, on: boolean) => {
      const names = tables.filter((name) => (name === table ? on : ticked.includes(name)));
      if (names.length === 0) set();
      else set(names.length === tables.length ? { database } : { database, tables: names });
    };
    return (
      <li key={database}>
        <div className="flex items-center gap-3">
          <CheckboxField
            small
            checked={Boolean(chosen)}
            onChange={(on) => set(on ? { database } : undefined)}
          >
            <span className="font-mono text-sm">{database}</span>
          </CheckboxField>
          {chosen ? (
            <span className="text-sm text-muted">
              {chosen.tables
                ? t({ en: 'Only the ticked tables', zh: '仅勾选的表' })
                : t({ en: 'All tables, including new ones', zh: '全部表（含以后新建的）' })}
            </span>
          ) : null}
        </div>
        {chosen ? (
          <div className="ml-6 flex flex-wrap gap-x-4">
            {tables.map((table) => (
              <CheckboxField
                key={table}
                small
                checked={ticked.includes(table)}
                onChange={(on) => tick(table, on)}
              >
                <span className="font-mono text-sm">{table}</span>
              </CheckboxField>
            ))}
          </div>
        ) : null}
      </li>
    );
  };
  return (
    <FieldGroup {...named} label={{ en: 'What to back up', zh: '备份范围' }}>
      <Radios
        name="scope"
        words={scopes}
        value={value ? 'some' : 'all'}
        onChange={(scope) => onChange(scope === 'all' ? null : [])}
      />
      {value ? (
        <ul className="flex max-h-56 flex-col gap-1 overflow-auto rounded border border-line p-2">
          {paths.map(row)}
          {paths.length === 0 ? (
            <li className="text-muted">
              {t({ en: 'Deck found no database with tables.', zh: '未找到包含表的数据库。' })}
            </li>
          ) : null}
        </ul>
      ) : null}
    </FieldGroup>
  );
}
