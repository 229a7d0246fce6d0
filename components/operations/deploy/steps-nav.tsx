import { Check } from 'lucide-react';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { getT } from '@/lib/core/i18n/locale';
import { type WizardSlug, wizardSteps } from '@/lib/operations/deploy/wizard-steps';
import { UnsavedMark } from './unsaved';

const states = {
  done: { en: 'done', zh: '已完成' },
  settled: { en: 'ready', zh: '已就绪' },
  current: { en: 'current', zh: '当前步骤' },
  open: { en: 'not done', zh: '未完成' },
};

interface Props {
  clusterId: string;
  current: WizardSlug;
  done: WizardSlug[];
  /** Steps that are filled in but not deployed yet. */
  settled: WizardSlug[];
}

/** The six steps and their state; each has its own URL. */
export async function StepsNav({ clusterId, current, done, settled }: Props) {
  const t = await getT();
  return (
    <nav aria-label={t({ en: 'Deployment steps', zh: '部署步骤' })}>
      <ol className="flex gap-0.5 border-line border-b pb-3 flex-wrap max-lg:text-[13px]">
        {wizardSteps.map((step, i) => {
          const isDone = done.includes(step.slug);
          const isSettled = settled.includes(step.slug);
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
                    'grid size-6 shrink-0 place-items-center rounded-full border text-[13px]',
                    here
                      ? 'border-accent bg-accent text-accent-ink'
                      : isDone
                        ? 'border-running bg-running-ground text-running'
                        : isSettled
                          ? 'border-accent text-accent'
                          : 'border-line-strong text-muted',
                  )}
                >
                  {isDone || isSettled ? <Check className="size-3.5" /> : i + 1}
                </span>
                <span className="whitespace-nowrap">
                  {t(step.title)}
                  <span className="block font-normal text-[12px] text-muted">
                    <UnsavedMark slug={step.slug}>
                      {t(
                        isDone
                          ? states.done
                          : isSettled
                            ? states.settled
                            : here
                              ? states.current
                              : states.open,
                      )}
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
