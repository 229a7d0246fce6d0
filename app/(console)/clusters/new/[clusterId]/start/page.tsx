import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { AccountPanel } from '@/components/operations/deploy/account-panel';
import { RunStep } from '@/components/operations/deploy/run-step';
import { StartForm } from '@/components/operations/deploy/start-form';
import { StartSummary } from '@/components/operations/deploy/start-summary';
import { FindingList } from '@/components/ui/finding-list';
import { Fold } from '@/components/ui/fold';
import { Panel } from '@/components/ui/panel';
import { nodeStates } from '@/lib/cluster/installations/sessions/node-states';
import { passwordRules } from '@/lib/cluster/records/password';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { openDeployment } from '@/lib/operations/deploy/step-state';
import type { ClusterPageProps } from '../../../../page-props';
import { OwnAccountsSetting } from '../../../[clusterId]/query/own-accounts-setting';
import type { StepData } from '../_steps/data';
import { WizardFrame } from '../_steps/frame';

const why = {
  en: 'Deck checks the hosts and sets them up. It then starts and verifies every node.',
  zh: 'Deck 先检查并配置主机，再启动并验证每个节点。',
};

async function StartStep({ cluster, settled, findings }: StepData): Promise<ReactNode> {
  const { id, deployed, activeRun } = cluster;
  const [t, user, open] = await Promise.all([getT(), pageUser('operator'), openDeployment(id)]);
  if (open?.isActive) redirect(`/clusters/new/${id}/runs/${open.runId}`);
  const errors = findings.filter((f) => f.severity === 'error');
  const accounts = (
    <Fold
      title={t({ en: 'Account settings', zh: '账户设置' })}
      hint={t({ en: 'How Deck and its users sign in to DolphinDB', zh: 'Deck 及其用户如何登录 DolphinDB' })}
      open={cluster.unconfirmed.length > 0 || !cluster.hasConsolePassword}
    >
      <AccountPanel cluster={cluster} mayConfirm={hasRole(user.role, 'administrator')} />
      <OwnAccountsSetting clusterId={id} atOnce={!deployed} />
    </Fold>
  );
  const footer = (
    <RunStep clusterId={id} until="start" done={deployed} settled={settled} activeRun={activeRun} />
  );
  return (
    <>
      {errors.length > 0 ? (
        <Panel title={t({ en: 'Fix these first', zh: '需先修正' })}>
          <FindingList findings={errors} />
        </Panel>
      ) : null}
      {deployed ? <StartSummary spec={cluster.spec} states={await nodeStates(id)} /> : null}
      {deployed || activeRun ? (
        <>
          {accounts}
          {footer}
        </>
      ) : (
        <StartForm
          clusterId={id}
          settled={settled}
          rules={passwordRules(cluster.spec)}
          accounts={accounts}
          notReady={footer}
        />
      )}
    </>
  );
}

export default function StartPage({ params }: ClusterPageProps) {
  return <WizardFrame params={params} slug="start" why={why} body={StartStep} />;
}
