'use client';

import { useRouter } from 'next/navigation';
import type { JSX, ReactNode } from 'react';
import { useCheck } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { LeaveLabel } from '@/components/ui/dialog-footer';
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
export function StartForm({ settled, rules, accounts, notReady, clusterId }: Props): ReactNode {
  const t = useT();
  const router = useRouter();
  const { unsaved } = useWizardEdits();
  const check = useCheck('preCheckDraft', { clusterId });
  const isReady = unsaved.length === 0 && draftSteps.every((slug) => settled.includes(slug));
  return (
    <>
      <PreCheckPanel clusterId={clusterId} check={check} />
      {accounts}
      {isReady ? null : notReady}
      {isReady && !check.isFetched ? (
        <StepFooter clusterId={clusterId} step="start">
          <Button kind="primary" blocked={t({ en: 'Waiting for the checks.', zh: '正在等待检查结果。' })}>
            {t(deployVerb)}
          </Button>
        </StepFooter>
      ) : null}
      {isReady && check.isFetched ? (
        <DeployReview
          // “Check again” also renews the review. The tab keeps the password, unless it must meet other rules.
          key={JSON.stringify([check.dataUpdatedAt, check.errorUpdatedAt, rules])}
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
