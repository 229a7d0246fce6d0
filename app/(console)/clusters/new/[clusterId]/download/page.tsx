import { DownloadForm } from '@/components/operations/deploy/download-form';
import { RunStep } from '@/components/operations/deploy/run-step';
import { FindingList } from '@/components/ui/finding-list';
import { Panel } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { pageUser } from '@/lib/identity/auth/session';
import { inventoryFor } from '@/lib/inventory/hosts/tried-logins';
import { listPackages } from '@/lib/inventory/packages/packages';
import { isOfDirectory } from '@/lib/operations/deploy/step-marks';
import { downloadBase, imageRepository } from '@/lib/platform/settings/settings';
import type { ClusterPageProps } from '../../../../page-props';
import type { StepData } from '../_steps/data';
import { WizardFrame } from '../_steps/frame';

const why = {
  en: 'Every host gets the same version of DolphinDB, in the same directory.',
  zh: '每台主机都在相同目录安装同一版本的 DolphinDB。',
};

async function DownloadStep({ cluster, done, settled, findings }: StepData) {
  const [t, packages, { initial, credentials }, base, repository] = await Promise.all([
    getT(),
    listPackages(),
    pageUser('operator').then(inventoryFor),
    downloadBase(),
    imageRepository(),
  ]);
  const claimed = findings.filter(isOfDirectory);
  return (
    <>
      <DownloadForm
        cluster={cluster}
        packages={packages}
        hosts={withRemedies(initial)}
        credentials={credentials}
        base={base}
        repository={repository}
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
