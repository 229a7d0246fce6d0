'use client';

import { Button } from '@/components/ui/button';
import { Notice } from '@/components/ui/notice';
import { shownValue } from '@/lib/core/config/secret-values';
import { useT } from '@/lib/core/i18n/client';
import { typedKey } from '@/lib/core/topology/typed-line';
import { useUnfinished } from './use-unfinished';

/** Warns in the review of typed input that the change leaves out. */
export function UnfinishedLines() {
  const t = useT();
  const { lines, canAdd, put, add, problemOf } = useUnfinished();
  return Object.entries(lines).map(([id, line]) => {
    const problem = problemOf(line);
    const { renames, name, value, files } = line;
    return (
      <Notice
        key={id}
        kind="warning"
        title={t({
          en: 'A line that you typed is not part of this change',
          zh: '您输入的一行尚未加入本次修改',
        })}
      >
        <p className="wrap-anywhere font-mono text-sm">
          {renames
            ? `${renames} → ${typedKey(line)}`
            : `${typedKey({ ...line, name: name || '…' })}=${value ? shownValue(name.trim(), value) : '…'}`}{' '}
          <span className="text-muted">({files.join(', ')})</span>
        </p>
        {problem ? <p>{t(problem.text)}</p> : null}
        <div className="flex gap-2 pt-1.5">
          {problem || renames || !canAdd ? null : (
            <Button small onClick={() => add(id, line)}>
              {t({ en: 'Add the line', zh: '添加此行' })}
            </Button>
          )}
          <Button small onClick={() => put(id)}>
            {t({ en: 'Discard this input', zh: '放弃此输入' })}
          </Button>
        </div>
      </Notice>
    );
  });
}
