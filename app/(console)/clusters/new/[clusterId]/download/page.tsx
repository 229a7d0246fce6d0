import { FindingList } from '@/components/ui/finding-list';
import { Panel } from '@/components/ui/panel';
import { DownloadForm } from '@/components/wizard/download-form';
import { RunStep } from '@/components/wizard/run-step';
import { getT } from '@/lib/core/i18n/locale';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { listHosts } from '@/lib/inventory/hosts/queries';
import { listPackages } from '@/lib/inventory/packages/packages';
import { downloadBase, imageRepository } from '@/lib/platform/settings/settings';
import { registerDownloadAction, registerImageAction } from '../../../../packages/actions';
import type { ClusterPageProps } from '../../../../page-props';
import { updateDraftAction } from '../../../actions';
import { isOfDirectory, type StepData } from '../_steps/data';
import { WizardFrame } from '../_steps/frame';

const why = {
  en: 'Deck installs the same DolphinDB package or container image on every host, in the same directory. All nodes must run the same version, and identical paths make later upgrades easier.',
  zh: '每台服务器都在相同目录使用同一个安装包或镜像：集群要求所有节点版本一致，路径一致也便于以后统一升级。',
};

async function DownloadStep({ cluster, done, settled, findings }: StepData) {
  const [t, packages, hosts, base, repository] = await Promise.all([
    getT(),
    listPackages(),
    listHosts().then(withRemedies),
    downloadBase(),
    imageRepository(),
  ]);
  const claimed = findings.filter(isOfDirectory);
  return (
    <>
      <DownloadForm
        cluster={cluster}
        packages={packages}
        hosts={hosts}
        base={base}
        save={updateDraftAction}
        register={registerDownloadAction}
        repository={repository}
        registerImage={registerImageAction}
      />
      {claimed.length > 0 ? (
        <Panel title={t({ en: 'Fix these first', zh: '需先修正' })}>
          <FindingList findings={claimed} />
        </Panel>
      ) : null}
      <RunStep
        clusterId={cluster.id}
        until="download"
        image={cluster.image}
        done={done.includes('download')}
        settled={settled}
        activeRun={cluster.activeRun}
      />
    </>
  );
}

export default function DownloadPage({ params }: ClusterPageProps) {
  return <WizardFrame params={params} slug="download" why={why} body={DownloadStep} />;
}
