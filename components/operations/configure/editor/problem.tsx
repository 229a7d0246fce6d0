'use client';

import { CircleX, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

interface ProblemProps {
  id?: string;
  problem: { text: Text; certain?: boolean; suggested?: string | undefined };
  /** Applies the suggested value. */
  onUse?: ((value: string) => void) | undefined;
}

/** A value's validation message, referenced by the input as its description. */
export function Problem({ id, problem, onUse }: ProblemProps): ReactNode {
  const t = useT();
  const { suggested, certain = true } = problem;
  const Icon = certain ? CircleX : TriangleAlert;
  return (
    <p
      id={id}
      aria-live="polite"
      className={cx('wrap-anywhere relative pl-5 text-sm', certain ? 'text-failed' : 'text-attention')}
    >
      <Icon aria-hidden className="absolute top-0.75 left-0 size-3.5" />
      {t(problem.text)}
      {onUse && suggested !== undefined ? (
        <Button small kind="quiet" className="ml-2" onClick={() => onUse(suggested)}>
          {t({ en: `Use ${suggested}`, zh: `改为 ${suggested}` })}
        </Button>
      ) : null}
    </p>
  );
}
