'use client';

import { type ReactNode, useContext } from 'react';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { type WizardSlug, wizardSteps } from '@/lib/operations/deploy/wizard-steps';
import { BeforeLeaving } from './wizard-edits';

export const back: Text = { en: 'Back', zh: '上一步' };

interface LinkProps {
  href: string;
  kind: Parameters<typeof buttonClass>[0];
  label: Text;
  isBack?: boolean;
}

/** A button that saves the open step, and then leaves it. */
export function StepLink({ href, kind, label, isBack }: LinkProps): ReactNode {
  const t = useT();
  const mayLeave = useContext(BeforeLeaving);
  return (
    <Link
      className={buttonClass(kind)}
      href={href}
      onNavigate={(event) => {
        if (mayLeave.current?.(href, !isBack) === false) event.preventDefault();
      }}
    >
      {t(label)}
    </Link>
  );
}

interface Props {
  clusterId: string;
  step: WizardSlug;
  notices?: ReactNode;
  /** The main button, after any minor one. */
  children: ReactNode;
}

/** The sticky one-line bar below a wizard step. Notices go to the top of the step, where they cover nothing. */
export function StepFooter({ clusterId, step, notices, children }: Props): ReactNode {
  const before = wizardSteps[wizardSteps.findIndex(({ slug }) => slug === step) - 1];
  return (
    <>
      <div className="order-first flex flex-col gap-2 empty:hidden">{notices}</div>
      <div className="way-on sticky bottom-0 z-10 flex items-center gap-1 rounded border border-line bg-panel p-2 max-md:flex-wrap">
        <StepLink
          isBack
          kind="plain"
          href={before ? `/clusters/new/${clusterId}/${before.slug}` : '/clusters'}
          label={before ? back : { ...back, zh: '返回' }}
        />
        <div className="ml-auto flex flex-wrap items-center justify-end gap-2">{children}</div>
      </div>
    </>
  );
}
