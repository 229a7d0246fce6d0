import { Check, TriangleAlert } from 'lucide-react';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { getT } from '@/lib/core/i18n/locale';
import type { Text } from '@/lib/core/text';
import type { StepMark } from '@/lib/operations/deploy/step-marks';
import { type WizardSlug, wizardSteps } from '@/lib/operations/deploy/wizard-steps';
import { UnsavedMark } from './unsaved';

const states: Record<StepMark, { word: Text; look: string }> = {
  done: { word: { en: 'done', zh: '已完成' }, look: 'border-running bg-running-ground text-running' },
  ready: { word: { en: 'ready', zh: '已就绪' }, look: 'border-accent text-accent' },
  faulty: { word: { en: 'needs fixing', zh: '需修正' }, look: 'border-failed bg-failed-ground text-failed' },
  open: { word: { en: 'not done', zh: '未完成' }, look: 'border-line-strong text-muted' },
};

interface Props {
  clusterId: string;
  current: WizardSlug;
  marks: Record<WizardSlug, StepMark>;
}

/** The six steps and their state; each has its own URL. */
export async function StepsNav({ clusterId, current, marks }: Props) {
  const t = await getT();
  return (
    <nav aria-label={t({ en: 'Deployment steps', zh: '部署步骤' })}>
      <ol className="flex gap-0.5 border-line border-b pb-3 flex-wrap max-lg:text-sm">
        {wizardSteps.map((step, i) => {
          const mark = marks[step.slug];
          const Icon = mark === 'faulty' ? TriangleAlert : Check;
          const here = step.slug === current;
          return (
            <li key={step.slug} className="flex-auto">
              <Link
                href={`/clusters/new/${clusterId}/${step.slug}`}
                aria-current={here ? 'step' : undefined}
                className={cx(
                  'flex items-center gap-1 rounded px-1 lg:gap-2 lg:px-2 py-1',
                  here ? 'bg-raised font-semibold' : 'hover:bg-raised',
                )}
              >
                <span
                  aria-hidden
                  className={cx(
                    'grid size-6 shrink-0 place-items-center rounded-full border text-sm',
                    here && mark !== 'faulty' ? 'border-accent bg-accent text-accent-ink' : states[mark].look,
                  )}
                >
                  {mark === 'open' ? i + 1 : <Icon className="size-3.5" />}
                </span>
                <span className="whitespace-nowrap">
                  {t(step.title)}
                  <span className="block font-normal text-xs text-muted">
                    <UnsavedMark slug={step.slug}>
                      {t(here && mark === 'open' ? { en: 'current', zh: '当前步骤' } : states[mark].word)}
                    </UnsavedMark>
                  </span>
                </span>
              </Link>
            </li>
          );
        })}
      </ol>
    </nav>
  );
}
