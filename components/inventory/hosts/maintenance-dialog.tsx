'use client';

import { useRouter } from 'next/navigation';
import { type ReactNode, useState } from 'react';
import { EnvironmentBadge } from '@/components/cluster/environment/badge';
import { NumberField } from '@/components/form/number-field';
import { shownError, useCheck } from '@/components/form/use-request';
import { useRequestForm } from '@/components/form/use-request-form';
import {
  givenConsent,
  noConsent,
  type Ticks,
  whyNotYet,
} from '@/components/operations/review/consent-fields';
import { OutdatedReview } from '@/components/operations/review/outdated-review';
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
import { forbids } from '@/lib/core/findings/finding';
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
      <h3 className="font-semibold">
        {t({ en: `Cluster ${name}`, zh: `集群 ${name}` })}{' '}
        <EnvironmentBadge environment={review.environment} />
      </h3>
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
  const zone = useZone();
  const [consent, setConsent] = useState(noConsent);
  const direction = purpose === 'leave' ? 'leave' : 'enter';
  const checking = useCheck('reviewHostMaintenance', { hostId, direction, hours: DEFAULT_HOURS });
  const check = (): void => {
    setConsent(noConsent);
    void checking.refetch();
  };
  const failure = checking.error && !checking.isFetching ? shownError(checking.error) : undefined;
  const seen = checking.isFetching || failure ? undefined : checking.data;
  const clusters = seen?.clusters ?? [];
  const findings = clusters.flatMap((each) => each.review.findings);
  const all = { word: seen?.word, findings };
  const isOpen = clusters.length > 0 && !findings.some(forbids);
  const control = strictest(clusters.map((each) => each.review.control));
  const form = useRequestForm('changeHostMaintenance', {
    values: { hours: DEFAULT_HOURS, reason: '', terms: noTerms },
    input: ({ hours, reason, terms }) => ({
      hostId,
      direction,
      hours,
      reason: reason || undefined,
      basis: seen?.basis,
      consent: givenConsent(all, consent),
      ...checkTerms(control, terms, zone).options,
    }),
    failed: check,
    done({ clusters: outcome }) {
      const only = outcome.length === 1 && purpose !== 'extend' ? outcome[0]?.started : undefined;
      onClose();
      if (only)
        router.push(only.state === 'started' ? `/runs/${only.runId}` : `/runs/requests/${only.requestId}`);
    },
  });
  const { terms } = form.values;
  const verdict = checkTerms(control, terms, zone);
  const why = seen
    ? (whyNotYet(all, consent) ?? verdict.why)
    : { en: 'Waiting for the checks.', zh: '正在等待检查结果。' };
  const asking = isOpen && { review: all, consent, onChange: setConsent };
  return (
    <Dialog
      open
      wide
      onClose={onClose}
      title={t({ en: `${verbs[purpose].en} on ${name}`, zh: `${verbs[purpose].zh}：${name}` })}
    >
      <Form form={form} onSubmit={() => why || form.send()}>
        {direction === 'enter' ? (
          <div className="grid gap-3 sm:grid-cols-2">
            <NumberField
              label={{ en: 'Expected duration (hours)', zh: '预计时长（小时）' }}
              help={{
                en: 'After this, Health warns. The nodes stay down.',
                zh: '超时后健康页会给出警告，节点仍保持停止。',
              }}
              decimal
              {...form.field('hours')}
            />
            <TextField label={{ en: 'Reason (optional)', zh: '原因（可选）' }} {...form.field('reason')} />
          </div>
        ) : null}
        <ErrorNotice error={failure} />
        {checking.isFetching ? (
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
          error={form.error}
          asking={asking}
          timing={isOpen && { form, control, verdict }}
          outdated={
            seen && <OutdatedReview clusterId={undefined} isStale={checking.isStale} onCheck={check} />
          }
        >
          <Button type="submit" kind="primary" busy={form.busy} blocked={why && t(why)}>
            {t(waitingVerb(control, terms) ?? verbs[purpose])}
          </Button>
        </ReviewFooter>
      </Form>
    </Dialog>
  );
}
