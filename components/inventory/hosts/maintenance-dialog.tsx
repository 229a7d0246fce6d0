'use client';

import { useRouter } from 'next/navigation';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import {
  givenConsent,
  noConsent,
  type Ticks,
  whyNotYet,
} from '@/components/operations/review/consent-fields';
import { ReviewBody } from '@/components/operations/review/review-body';
import { ReviewFooter } from '@/components/operations/review/review-footer';
import { checkTerms, noTerms, waitingVerb } from '@/components/operations/review/start-terms';
import { waiveOffer } from '@/components/operations/review/waive-offer';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Notice } from '@/components/ui/notice';
import { Spinner } from '@/components/ui/spinner';
import type { HostReview } from '@/lib/change-control/host-maintenance';
import type { Control } from '@/lib/change-control/schemas';
import { forbids } from '@/lib/core/finding';
import { useT, useZone } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { DEFAULT_HOURS } from '@/lib/operations/maintenance/terms';

export type Purpose = 'enter' | 'extend' | 'leave';

interface Props {
  hostId: string;
  name: string;
  purpose: Purpose;
  onClose: () => void;
}

const verbs: Record<Purpose, Text> = {
  enter: { en: 'Enter maintenance', zh: '进入维护' },
  extend: { en: 'Extend maintenance', zh: '延长维护' },
  leave: { en: 'Leave maintenance', zh: '退出维护' },
};

const hoursFault = (hours: string): Text | undefined =>
  Number(hours) > 0 && Number(hours) <= 720
    ? undefined
    : { en: 'Enter a duration of at most 720 hours.', zh: '请输入不超过 720 小时的时长。' };

const strictest = (all: Control[]): Control => ({
  approval: all.some(({ approval }) => approval),
  freezes: all.flatMap(({ freezes }) => freezes).sort((a, b) => a.from - b.from),
  estimateMs: Math.max(0, ...all.map(({ estimateMs }) => estimateMs)),
  mayOverride: all.every(({ freezes, mayOverride }) => mayOverride || freezes.length === 0),
});

const awaitsApproval: Text = {
  en: 'The clusters that need no approval keep running for now. Enter maintenance again after the approval.',
  zh: '无需审批的集群暂时继续运行。审批通过后，请再次进入维护。',
};

type Parts = Pick<HostReview, 'clusters'> & { ticks: Ticks | false; onWaived: () => void };

function Reviews({ clusters, ticks, onWaived }: Parts): ReactNode {
  const t = useT();
  return clusters.map(({ clusterId, name, review }) => (
    <section key={clusterId} className="flex flex-col gap-3">
      <h3 className="font-semibold">{t({ en: `Cluster ${name}`, zh: `集群 ${name}` })}</h3>
      <ReviewBody
        review={review}
        ticks={ticks}
        hazardsTitle={{ en: `Hazards · ${name}`, zh: `风险 · ${name}` }}
        controls={{ buttons: (item) => waiveOffer(item, review, onWaived) }}
      />
    </section>
  ));
}

/** Reviews every cluster on a host, and starts their runs with one confirmation. */
export default function MaintenanceDialog({ hostId, name, purpose, onClose }: Props): ReactNode {
  const t = useT();
  const router = useRouter();
  const [found, setFound] = useState<HostReview>();
  const [consent, setConsent] = useState(noConsent);
  const [terms, setTerms] = useState(noTerms);
  const [hours, setHours] = useState(String(DEFAULT_HOURS));
  const [reason, setReason] = useState('');
  const direction = purpose === 'leave' ? 'leave' : 'enter';
  const checking = useAction('reviewHostMaintenance', { done: setFound });
  const check = (): void => {
    setConsent(noConsent);
    checking.run({ hostId, direction, hours: DEFAULT_HOURS });
  };
  const starting = useAction('changeHostMaintenance', {
    failed: check,
    done({ clusters: outcome }) {
      const only = outcome.length === 1 && purpose !== 'extend' ? outcome[0]?.started : undefined;
      onClose();
      if (only)
        router.push(only.state === 'started' ? `/runs/${only.runId}` : `/runs/requests/${only.requestId}`);
      else router.refresh();
    },
  });
  const hasAsked = useRef(false);
  useEffect(() => {
    if (!hasAsked.current) check();
    hasAsked.current = true;
  });

  const seen = checking.busy || checking.error ? undefined : found;
  const clusters = seen?.clusters ?? [];
  const findings = clusters.flatMap((each) => each.review.findings);
  const all = { word: seen?.word, findings };
  const isOpen = clusters.length > 0 && !findings.some(forbids);
  const control = strictest(clusters.map((each) => each.review.control));
  const verdict = checkTerms(control, terms, useZone());
  const why = seen
    ? (hoursFault(hours) ?? whyNotYet(all, consent) ?? verdict.why)
    : { en: 'Waiting for the checks.', zh: '正在等待检查结果。' };
  const asking = isOpen && { review: all, consent, onChange: setConsent };
  const submit = (): void => {
    const given = { hours: Number(hours), reason: reason || undefined, consent: givenConsent(all, consent) };
    if (!why) starting.run({ hostId, direction, basis: seen?.basis, ...given, ...verdict.options });
  };
  return (
    <Dialog
      open
      wide
      onClose={onClose}
      title={t({ en: `${verbs[purpose].en} on ${name}`, zh: `${verbs[purpose].zh}：${name}` })}
    >
      <Form onSubmit={submit}>
        {direction === 'enter' ? (
          <div className="grid gap-3 sm:grid-cols-2">
            <TextField
              label={t({ en: 'Expected duration (hours)', zh: '预计时长（小时）' })}
              help={t({
                en: 'After this, Health warns. The nodes stay down.',
                zh: '超时后健康页会给出警告，节点仍保持停止。',
              })}
              inputMode="decimal"
              field="hours"
              value={hours}
              onChange={({ target }) => setHours(target.value)}
            />
            <TextField
              label={t({ en: 'Reason (optional)', zh: '原因（可选）' })}
              maxLength={200}
              field="reason"
              value={reason}
              onChange={({ target }) => setReason(target.value)}
            />
          </div>
        ) : null}
        <ErrorNotice error={checking.error} />
        {checking.busy ? (
          <Spinner
            label={t({ en: 'Checking every cluster on the host…', zh: '正在检查该主机上的所有集群…' })}
          />
        ) : null}
        <Reviews clusters={clusters} ticks={asking} onWaived={check} />
        {control.approval &&
        terms.when === undefined &&
        clusters.some((each) => !each.review.control.approval) ? (
          <Notice>{t(awaitsApproval)}</Notice>
        ) : null}
        <ReviewFooter
          onClose={onClose}
          error={starting.error}
          asking={asking}
          timing={isOpen && { control, terms, verdict, onChange: setTerms }}
        >
          <Button type="submit" kind="primary" busy={starting.busy} blocked={why && t(why)}>
            {t(waitingVerb(control, terms) ?? verbs[purpose])}
          </Button>
        </ReviewFooter>
      </Form>
    </Dialog>
  );
}
