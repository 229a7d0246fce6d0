import { ConfigurationEditor } from '@/components/wizard/configuration-editor';
import { RunStep } from '@/components/wizard/run-step';
import { checkDraft } from '@/lib/operations/deploy/check-draft';
import type { ClusterPageProps } from '../../../../page-props';
import { updateDraftAction } from '../../../actions';
import type { StepData } from '../_steps/data';
import { WizardFrame } from '../_steps/frame';

const why = {
  en: 'Check cluster.nodes and cluster.cfg now, because a high-availability cluster reads them only at its first start. Both files must be identical on all controllers. The files controller.cfg and agent.cfg are specific to each host.',
  zh: '集群由四个文件描述：controller.cfg 与 agent.cfg 各属一台服务器；cluster.nodes 与 cluster.cfg 在所有控制节点上必须相同。高可用集群仅在首次启动时读取后两个文件，之后由 Raft 组管理，因此务必在此确认无误。',
};

async function ConfigurationStep({ cluster, done, settled }: StepData) {
  const check = await checkDraft(cluster.id, cluster.spec);
  return (
    <>
      <ConfigurationEditor cluster={cluster} initialCheck={check} save={updateDraftAction} />
      <RunStep
        clusterId={cluster.id}
        until="configuration"
        done={done.includes('configuration')}
        settled={settled}
        activeRun={cluster.activeRun}
      />
    </>
  );
}

export default function ConfigurationPage({ params }: ClusterPageProps) {
  return <WizardFrame params={params} slug="configuration" why={why} body={ConfigurationStep} />;
}
