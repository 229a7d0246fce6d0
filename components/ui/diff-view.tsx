'use client';

import { type ReactNode, useState } from 'react';
import { useT } from '@/lib/core/i18n/client';
import type { DiffLine } from '@/lib/runs/view';
import { Button } from './button';
import { cx } from './cx';

const marks = { same: ' ', add: '+', remove: '-', skip: '⋯' };
const inks = {
  same: '',
  add: 'text-running bg-running-ground',
  remove: 'text-failed bg-failed-ground',
  skip: 'text-muted',
};

const SHORT_LINES = 14;

const isChange = ({ op }: DiffLine): boolean => op === 'add' || op === 'remove';

interface Props {
  lines: DiffLine[];
  label: string;
  /** A long diff starts with its first changed lines. A review shows all that the user confirms. */
  short?: boolean | undefined;
}

/** The lines of a diff, with removals and additions marked. */
export function DiffView({ lines, label, short }: Props): ReactNode {
  const t = useT();
  const [isWhole, setWhole] = useState(false);
  if (!lines.some(isChange))
    return <p className="p-2 text-sm text-muted">{t({ en: 'No difference.', zh: '没有差异。' })}</p>;
  const isLong = short && lines.length > SHORT_LINES;
  const shown = isLong && !isWhole ? lines.filter(isChange).slice(0, SHORT_LINES) : lines;
  return (
    <section aria-label={label} className="p-2">
      <pre className="wrap-anywhere whitespace-pre-wrap font-mono text-xs">
        {shown.map((line, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines of a comparison have no identity but their place
          <span key={i} className={cx('-indent-[2ch] block pl-[2ch]', inks[line.op])}>
            {marks[line.op]} {line.text}
          </span>
        ))}
      </pre>
      {isLong ? (
        <Button small kind="quiet" className="mt-1" onClick={() => setWhole(!isWhole)}>
          {isWhole
            ? t({ en: 'Show fewer', zh: '收起' })
            : t({ en: `Show all ${lines.length} lines`, zh: `显示全部 ${lines.length} 行` })}
        </Button>
      ) : null}
    </section>
  );
}
