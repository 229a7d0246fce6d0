'use client';

import { useState } from 'react';
import { type Action, useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { Form } from '@/components/ui/form';
import type { StartOptions } from '@/lib/change-control/schemas';
import type { ControlledReview, PageOutcome } from '@/lib/change-control/start';
import { useT, useZone } from '@/lib/core/i18n/client';
import { PlanOutline } from './plan-outline';
import { StartFields } from './start-fields';
import { checkTerms, noTerms, waitingVerb } from './start-terms';

interface Props {
  review: ControlledReview;
  start: Action<StartOptions, PageOutcome>;
  onDone: (outcome: PageOutcome) => void;
  onClose: () => void;
}

/** Opens when a freeze or a required approval blocks a button that normally starts its run immediately. */
export default function HeldDialog({ review: { title, stages, control }, start, onDone, onClose }: Props) {
  const t = useT();
  const [terms, setTerms] = useState(noTerms);
  const verdict = checkTerms(control, terms, useZone());
  const { run, busy, error } = useAction(start, { done: onDone });
  return (
    <Dialog open wide onClose={onClose} title={t(title)}>
      <Form onSubmit={() => verdict.why || run(verdict.options)}>
        <PlanOutline stages={stages} />
        <StartFields control={control} terms={terms} verdict={verdict} onChange={setTerms} />
        <DialogFooter onClose={onClose} error={error}>
          <Button type="submit" kind="primary" busy={busy} blocked={verdict.why && t(verdict.why)}>
            {t(waitingVerb(control, terms) ?? { en: 'Start now', zh: '立即执行' })}
          </Button>
        </DialogFooter>
      </Form>
    </Dialog>
  );
}
