import { AccountPanel } from '@/components/wizard/account-panel';
import { PreCheckPanel } from '@/components/wizard/pre-check-panel';
import { RunStep } from '@/components/wizard/run-step';
import { StartSummary } from '@/components/wizard/start-summary';
import { nodeStates } from '@/lib/cluster/installations/sessions/node-states';
import { passwordRules } from '@/lib/cluster/records/password';
import { hasRole } from '@/lib/core/roles';
import { pageUser } from '@/lib/identity/auth/session';
import type { ClusterPageProps } from '../../../../page-props';
import { OwnAccountsSetting } from '../../../[clusterId]/query/account-gate';
import { confirmAccountAction, fixAction, preCheckAction, updateDraftAction } from '../../../actions';
import type { StepData } from '../_steps/data';
import { WizardFrame } from '../_steps/frame';

const why = {
  en: 'Deck starts the controllers first, and they elect a leader. Deck then starts the agents, which manage the processes on each host. Finally, the leader controller starts the data and compute nodes. Deck verifies each node’s process, port, log and reported state.',
  zh: 'Deck 先启动控制节点，由它们选举出 leader；再启动负责在各主机上启停进程的代理节点；最后通过 leader 启动数据节点和计算节点。Deck 会核对每个节点的进程、端口、日志和 leader 报告的状态。',
};

async function StartStep({ cluster, done, settled, findings }: StepData) {
  const isDone = done.includes('start');
  const [user, states] = await Promise.all([
    pageUser('operator'),
    isDone ? nodeStates(cluster.id) : undefined,
  ]);
  const errors = findings.filter((f) => f.severity === 'error');
  return (
    <>
      {isDone ? null : <PreCheckPanel clusterId={cluster.id} check={preCheckAction} fix={fixAction} />}
      <StartSummary cluster={cluster} errors={errors} states={states} />
      <AccountPanel
        key={cluster.revision}
        cluster={cluster}
        save={updateDraftAction}
        confirm={hasRole(user.role, 'administrator') ? confirmAccountAction : undefined}
      />
      <OwnAccountsSetting clusterId={cluster.id} atOnce={!cluster.deployed} />
      <RunStep
        clusterId={cluster.id}
        until="start"
        rules={passwordRules(cluster.spec)}
        done={isDone}
        settled={settled}
        activeRun={cluster.activeRun}
      />
    </>
  );
}

export default function StartPage({ params }: ClusterPageProps) {
  return <WizardFrame params={params} slug="start" why={why} body={StartStep} />;
}
