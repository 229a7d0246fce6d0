import { notFound, redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { EnvironmentBadge } from '@/components/cluster/environment/badge';
import { EnvironmentButton } from '@/components/cluster/environment/button';
import { DeleteCluster } from '@/components/operations/cluster-actions/delete-cluster';
import { DestroyButton } from '@/components/operations/cluster-actions/destroy-button';
import { destroyWords } from '@/components/operations/cluster-actions/words';
import { StepsNav } from '@/components/operations/deploy/steps-nav';
import { HostNames } from '@/components/ui/host-names';
import { Notice } from '@/components/ui/notice';
import { PageHeader } from '@/components/ui/panel';
import { lintDraft } from '@/lib/cluster/records/lint-draft';
import { mergeFindings } from '@/lib/core/findings/merge-findings';
import { getT } from '@/lib/core/i18n/locale';
import { withRemedies } from '@/lib/core/remedies/remedies';
import type { Text } from '@/lib/core/text';
import { isStandalone } from '@/lib/core/topology/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { listHosts } from '@/lib/inventory/hosts/queries';
import { isUsable } from '@/lib/inventory/hosts/summary';
import { settledSteps, stepMarks } from '@/lib/operations/deploy/step-marks';
import { configurationSeen, doneWizardSteps } from '@/lib/operations/deploy/step-state';
import { draftSteps, type WizardSlug, wizardSteps } from '@/lib/operations/deploy/wizard-steps';
import { isDeployedByDeck } from '@/lib/operations/destroy/remains';
import { editedDraft } from '@/lib/operations/shared/mask-secrets';
import { or404 } from '../../../../or-404';
import type { ClusterPageProps } from '../../../../page-props';
import type { StepData } from './data';
import { HostsNotice } from './hosts-notice';
import { RunNotice } from './run-notice';
import { standaloneHelp } from './standalone-help';

interface Props extends ClusterPageProps {
  slug: WizardSlug;
  /** Short help text that explains the purpose of the step. */
  why?: Text;
  /** The run that the page shows in place of the step's form. */
  shownRun?: string;
  body: (data: StepData) => ReactNode | Promise<ReactNode>;
}

/**
 * The frame shared by all steps: the title, the step list with states, and the notice for a deployed cluster. Each
 * step is a separate route, so a page loads only its own code.
 */
export async function WizardFrame({ params, slug, why, shownRun, body: Body }: Props) {
  const { role } = await pageUser('operator');
  const { clusterId } = await params;
  const index = wizardSteps.findIndex((s) => s.slug === slug);
  const step = wizardSteps[index];
  if (!step) notFound();
  const cluster = await or404(editedDraft(clusterId, role));
  if (cluster.destroyed) redirect(shownRun ? `/runs/${shownRun}` : `/clusters/${clusterId}`);
  const mayDestroy =
    role === 'administrator' &&
    !cluster.deployed &&
    !cluster.activeRun &&
    (await isDeployedByDeck(clusterId));
  const [t, done, findings] = await Promise.all([getT(), doneWizardSteps(clusterId), lintDraft(clusterId)]);
  const settled = settledSteps(cluster, findings);
  const hosts = (await listHosts()).filter(({ id }) => cluster.hostList.some((own) => own.id === id));
  const marks = stepMarks(cluster, {
    findings,
    done,
    hasUsableHosts: hosts.every(isUsable),
    isConfigurationSeen: cluster.deployed || (await configurationSeen(clusterId, slug === 'configuration')),
  });
  const body = await Body({ cluster, done, settled, findings: mergeFindings(withRemedies(findings)) });
  return (
    <div className="mx-auto max-w-[90rem]">
      <PageHeader
        title={
          <>
            {cluster.name} <EnvironmentBadge environment={cluster.environment} />
          </>
        }
        lead={t({
          en: `Step ${index + 1} of ${wizardSteps.length}: ${step.title.en}`,
          zh: `第 ${index + 1} 步（共 ${wizardSteps.length} 步）：${step.title.zh}`,
        })}
        actions={
          <>
            {role === 'administrator' ? (
              <EnvironmentButton
                clusterId={clusterId}
                name={cluster.name}
                environment={cluster.environment}
              />
            ) : null}
            {mayDestroy ? (
              <DestroyButton clusterId={clusterId} kind="destroy" label={destroyWords.destroy} look="quiet" />
            ) : null}
            <DeleteCluster id={cluster.id} name={cluster.name} />
          </>
        }
      />
      <div className="flex flex-col gap-3">
        <StepsNav clusterId={cluster.id} current={slug} marks={marks} />
        <div className="flex min-w-0 flex-col gap-4">
          <RunNotice cluster={cluster} shownRun={shownRun} />
          {shownRun || cluster.deployed || hosts.every(isUsable) ? null : (
            <HostsNotice draftId={clusterId} hosts={hosts} />
          )}
          {!shownRun && cluster.deployed && draftSteps.includes(slug) ? (
            <Notice title={t({ en: 'This cluster is deployed.', zh: '该集群已部署。' })}>
              {t({
                en: 'You can view these settings, but you can no longer change them in the wizard.',
                zh: '此处的选择仅供查看，不能再通过向导修改。',
              })}
            </Notice>
          ) : null}
          <div className="flex flex-col gap-4">
            {why ? (
              <p className="max-w-3xl text-muted">
                {t(isStandalone(cluster.spec) ? standaloneHelp[slug] : why)}
              </p>
            ) : null}
            <HostNames hosts={cluster.hostList}>{body}</HostNames>
          </div>
        </div>
      </div>
    </div>
  );
}
