'use client';

import { type MouseEvent, type ReactNode, useEffect, useRef } from 'react';
import { type Difference, differences, isSecretMark } from '@/lib/core/changes/differences';
import { useT } from '@/lib/core/i18n/client';
import { Button } from './button';
import { Differences } from './differences';
import { Notice } from './notice';

/** The value that a form has read, and the current one. After `accept`, its next save replaces that. */
export interface Outdated {
  before: unknown;
  after: unknown;
  accept(): void;
}

const secretChanged = {
  before: { en: 'not shown', zh: '不显示' },
  after: { en: 'changed', zh: '已更改' },
};

const inWords = (change: Difference): Difference =>
  isSecretMark(change) ? { ...change, ...secretChanged } : change;

const heads = [
  { en: 'When you opened it', zh: '打开时' },
  { en: 'Now', zh: '当前' },
] as const;

/** Says that the value which a form would replace has changed. `accept` makes the form start over. */
export function OutdatedNotice({ before, after, accept }: Outdated): ReactNode {
  const t = useT();
  return (
    <Notice
      kind="warning"
      title={t({
        en: 'This form is outdated. It was changed elsewhere.',
        zh: '此表单已过期：内容已在别处被修改。',
      })}
    >
      <Differences changes={differences(before, after).map(inWords)} heads={[...heads]} />
      <Button className="mt-2" onClick={accept}>
        {t({ en: 'Start over with the current values', zh: '按当前值重新填写' })}
      </Button>
    </Notice>
  );
}

/** What has changed since a form was opened. Inside a form, the button submits it, with its input as it is now. */
export function Conflict({ before, after, accept, retry }: Outdated & { retry?(): void }): ReactNode {
  const t = useT();
  const own = useRef<HTMLDivElement>(null);
  // This part loads after the message around it, which then grows.
  // biome-ignore lint/correctness/useExhaustiveDependencies: every refusal brings a new `accept`
  useEffect(() => {
    own.current?.closest('[role=alert], [role=status]')?.scrollIntoView({ block: 'nearest' });
  }, [accept]);
  const overwrite = ({ currentTarget }: MouseEvent<HTMLButtonElement>): void => {
    accept();
    if (currentTarget.form) currentTarget.form.requestSubmit();
    else retry?.();
  };
  return (
    <div ref={own} className="mt-2 space-y-2">
      <Differences changes={differences(before, after).map(inWords)} heads={[...heads]} />
      <p>
        {t({
          en: 'Overwriting saves the whole form. This can undo the changes above, even in fields that you did not edit.',
          zh: '覆盖会保存整个表单，因此可能撤销上述修改，即使您没有编辑过这些字段。',
        })}
      </p>
      <div className="flex flex-wrap gap-2">
        <Button onClick={overwrite}>{t({ en: 'Overwrite with my input', zh: '用我的输入覆盖' })}</Button>
        <Button onClick={() => location.reload()}>
          {t({ en: 'Discard my input and reload', zh: '放弃输入并刷新' })}
        </Button>
      </div>
    </div>
  );
}
