import { ConfigurationEditor } from '@/components/operations/deploy/configuration-editor';
import { RunStep } from '@/components/operations/deploy/run-step';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { checkDraft } from '@/lib/operations/deploy/check-draft';
import type { ClusterPageProps } from '../../../../page-props';
import type { StepData } from '../_steps/data';
import { WizardFrame } from '../_steps/frame';

const why = {
  en: 'Deck proposes a layout and settings for your hosts and licence. Change only what you need.',
  zh: 'Deck 已按主机和授权许可给出布局与参数，按需修改即可。',
};

async function ConfigurationStep({ cluster, done, settled }: StepData) {
  const check = withRemedies(await checkDraft(cluster.id, cluster.spec));
  return (
    <>
      <ConfigurationEditor cluster={cluster} initialCheck={check} />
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
