import { ConfigurationEditor } from '@/components/wizard/configuration-editor';
import { RunStep } from '@/components/wizard/run-step';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { checkDraft } from '@/lib/operations/deploy/check-draft';
import type { ClusterPageProps } from '../../../../page-props';
import { updateDraftAction } from '../../../actions';
import type { StepData } from '../_steps/data';
import { WizardFrame } from '../_steps/frame';

const why = {
  en: 'Check cluster.nodes and cluster.cfg now, because a high-availability cluster reads them only at its first start. Both files must be identical on all controllers. The files controller.cfg and agent.cfg are specific to each host.',
  zh: '请现在核对 cluster.nodes 和 cluster.cfg：高可用集群只在首次启动时读取这两个文件，且它们在所有控制节点上必须相同。controller.cfg 和 agent.cfg 则按主机分别配置。',
};

async function ConfigurationStep({ cluster, done, settled }: StepData) {
  const check = withRemedies(await checkDraft(cluster.id, cluster.spec));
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
