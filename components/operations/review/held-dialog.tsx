'use client';

import { type ReactNode, useState } from 'react';
import { type Action, useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Form } from '@/components/ui/form';
import { Notice } from '@/components/ui/notice';
import type { PageOptions } from '@/lib/change-control/schemas';
import type { ControlledReview, PageOutcome } from '@/lib/change-control/start';
import type { CheckName } from '@/lib/core/cannot-tell';
import { withWaivers } from '@/lib/core/cannot-tell-findings';
import { wordFor } from '@/lib/core/consent';
import { type Finding, isHazard } from '@/lib/core/finding';
import { useT, useZone } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { isDestructive } from '@/lib/operations/review/sections';
import { givenConsent, noConsent, whyNotYet } from './consent-fields';
import { ReviewBody } from './review-body';
import { ReviewFooter } from './review-footer';
import { checkTerms, noTerms, waitingVerb } from './start-terms';
import { waiveOffer } from './waive-offer';

interface Props {
  review: ControlledReview;
  needsConsent: boolean;
  start: Action<PageOptions, PageOutcome>;
  onDone: (outcome: PageOutcome) => void;
  onClose: () => void;
}

const outdated: Text = {
  en: 'Nothing was started, because the cluster’s settings have changed. Read the updated review, and confirm again.',
  zh: '集群的设置已被修改，因此未执行任何操作。请查看更新后的内容，然后再次确认。',
};

/** Asking the server again would start the run, so the dialog applies new waivers itself. */
function afterWaivers(review: ControlledReview, waived: CheckName[]): ControlledReview {
  if (waived.length === 0) return review;
  const { word: before, ...rest } = review;
  const findings = withWaivers(review.findings, new Set(waived));
  const word = before && wordFor(findings, before);
  return { ...rest, findings, ...(word && { word }) };
}

/** Opens when a finding, a freeze or a required approval holds back a button that normally starts its run immediately. */
export default function HeldDialog({ review: held, needsConsent, start, onDone, onClose }: Props) {
  const [waived, setWaived] = useState<CheckName[]>([]);
  const review = afterWaivers(held, waived);
  const { title, control } = review;
  const t = useT();
  const [consent, setConsent] = useState(noConsent);
  const [terms, setTerms] = useState(noTerms);
  const [isOutdated, setOutdated] = useState(false);
  const verdict = checkTerms(control, terms, useZone());
  const { run, busy, error } = useAction(start, {
    done(outcome) {
      // The dialog stays open if another hazard has appeared.
      setConsent(noConsent);
      setWaived([]);
      setOutdated(outcome.state === 'held' && outcome.review.basis !== review.basis);
      onDone(outcome);
    },
  });
  const buttons = (item: Finding): ReactNode =>
    waiveOffer(item, review, (check) => setWaived([...waived, check]));
  const asking = needsConsent && { review, consent, onChange: setConsent };
  const risksData = review.findings.some((each) => isHazard(each) && each.accept === 'word');
  const why = (needsConsent && whyNotYet(review, consent)) || verdict.why;
  const given = needsConsent && { consent: givenConsent(review, consent) };
  return (
    <Dialog open wide onClose={onClose} title={t(title)}>
      <Form onSubmit={() => why || run({ ...verdict.options, ...given, basis: review.basis })}>
        {isOutdated ? <Notice kind="warning">{t(outdated)}</Notice> : null}
        <ReviewBody
          review={needsConsent ? review : { ...review, findings: [] }}
          ticks={asking}
          controls={{ buttons }}
        />
        <ReviewFooter
          onClose={onClose}
          error={error}
          asking={asking}
          timing={{ control, terms, verdict, onChange: setTerms }}
        >
          <Button
            type="submit"
            kind={risksData || isDestructive(review.summary) ? 'danger' : 'primary'}
            busy={busy}
            blocked={why && t(why)}
          >
            {t(waitingVerb(control, terms) ?? { en: 'Start now', zh: '立即执行' })}
          </Button>
        </ReviewFooter>
      </Form>
    </Dialog>
  );
}
