'use client';

import { useQuery } from '@tanstack/react-query';
import { useRouter } from 'next/navigation';
import type { JSX, ReactNode } from 'react';
import { send } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { LeaveLabel } from '@/components/ui/dialog-footer';
import { offline } from '@/components/ui/error-notice';
import { lazily } from '@/components/ui/lazily';
import { Panel } from '@/components/ui/panel';
import type { PasswordRules } from '@/lib/cluster/records/password';
import { useT } from '@/lib/core/i18n/client';
import { draftSteps, type WizardSlug } from '@/lib/operations/deploy/wizard-steps';
import { PreCheckPanel } from './pre-check-panel';
import { deployVerb } from './run-step';
import { back, StepFooter } from './step-footer';
import { useWizardEdits } from './wizard-edits';

const DeployReview = lazily(() => import('./deploy-review'));

interface Props {
  clusterId: string;
  /** Changes when the draft needs a new review. */
  draftKey: string;
  settled: WizardSlug[];
  rules: PasswordRules;
  accounts: ReactNode;
  /** Replaces the review while an earlier step is incomplete or not saved. */
  notReady: ReactNode;
}

const onPage = ({ title, children }: { title: ReactNode; children: ReactNode }): JSX.Element => (
  <Panel title={title}>
    <div className="p-4">
      <LeaveLabel value={back}>{children}</LeaveLabel>
    </div>
  </Panel>
);

/** Step 4 of a draft: the host checks, then the review with its password and options. */
export function StartForm({ draftKey, settled, rules, accounts, notReady, clusterId }: Props): ReactNode {
  const t = useT();
  const router = useRouter();
  const { unsaved } = useWizardEdits();
  // Not `useAction`: its transition would hold back every link until the slowest host has answered.
  const { data, dataUpdatedAt, isFetching, refetch } = useQuery({
    queryKey: ['pre-check', clusterId],
    async queryFn() {
      const result = await send('preCheckDraft', { clusterId }).catch(() => ({
        ok: false as const,
        error: offline,
      }));
      // The page still names the hosts that Deck could not reach.
      if (result.ok && result.data.hasRecovered) router.refresh();
      return result;
    },
    staleTime: 0,
    gcTime: 0,
    networkMode: 'always',
  });
  const isReady = unsaved.length === 0 && draftSteps.every((slug) => settled.includes(slug));
  return (
    <>
      <PreCheckPanel
        clusterId={clusterId}
        report={data?.ok ? data.data : undefined}
        error={data?.ok ? undefined : data?.error}
        busy={isFetching}
        again={() => void refetch()}
      />
      {accounts}
      {isReady ? null : notReady}
      {isReady && !data ? (
        <StepFooter clusterId={clusterId} step="start">
          <Button kind="primary" blocked={t({ en: 'Waiting for the checks.', zh: '正在等待检查结果。' })}>
            {t(deployVerb)}
          </Button>
        </StepFooter>
      ) : null}
      {isReady && data ? (
        <DeployReview
          key={`${draftKey} ${dataUpdatedAt}`}
          clusterId={clusterId}
          until="start"
          rules={rules}
          verb={deployVerb}
          frame={onPage}
          onClose={() => router.push(`/clusters/new/${clusterId}/configuration`)}
        />
      ) : null}
    </>
  );
}
