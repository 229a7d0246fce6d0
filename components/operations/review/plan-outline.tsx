'use client';

import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useHostLabel } from '@/components/ui/host-names';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';
import type { StageOutline } from '@/lib/runs/outline-view';

/** The steps of a plan, folded by host. The stages' numbers give the order across hosts. */
export function PlanOutline({ stages }: { stages: StageOutline[] }): ReactNode {
  const t = useT();
  const labelOf = useHostLabel();
  const all = stages.flatMap((stage) => stage.steps.map((step) => ({ ...step, stage })));
  return (
    <ul
      aria-label={t({ en: 'Order', zh: '执行顺序' })}
      className="flex flex-wrap gap-x-3 p-1 text-sm empty:hidden"
    >
      {[...groupBy(all, ({ host }) => host ?? '')].map(([host, steps]) => (
        <li key={host} className="has-open:w-full">
          <details className="group/host">
            <summary className="flex min-h-6 cursor-pointer items-center gap-0.5 text-muted">
              <ChevronRight
                aria-hidden
                className="size-4 shrink-0 text-muted transition-transform group-open/host:rotate-90"
              />
              {t(
                host
                  ? { en: `Steps on ${labelOf(host)}`, zh: `${labelOf(host)} 上的步骤` }
                  : { en: 'Steps in Deck', zh: 'Deck 执行的步骤' },
              )}
            </summary>
            <ol className="list-decimal pb-1 pl-12">
              {[...groupBy(steps, ({ stage }) => stage)].map(([stage, own]) => (
                <li key={stage.key} value={stages.indexOf(stage) + 1} className="py-0.5">
                  <span className="font-medium">{t(stage.title)}</span>
                  {own
                    .filter(({ title }) => title.en !== stage.title.en)
                    .map(({ key, title }) => (
                      <p key={key} className="text-muted">
                        {t(title)}
                      </p>
                    ))}
                </li>
              ))}
            </ol>
          </details>
        </li>
      ))}
    </ul>
  );
}
