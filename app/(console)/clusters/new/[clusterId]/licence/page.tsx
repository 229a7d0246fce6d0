import { LicenceForm } from '@/components/operations/deploy/licence-form';
import { RunStep } from '@/components/operations/deploy/run-step';
import { Notice } from '@/components/ui/notice';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { getT } from '@/lib/core/i18n/locale';
import { listLicences } from '@/lib/inventory/licences/licences';
import { type Licence, parseLicence } from '@/lib/inventory/licences/parse';
import { packageLicence } from '@/lib/operations/deploy/package-licence';
import { isOfLicence } from '@/lib/operations/deploy/step-marks';
import type { ClusterPageProps } from '../../../../page-props';
import type { StepData } from '../_steps/data';
import { WizardFrame } from '../_steps/frame';

const why = {
  en: 'Deck fits the cluster to the licence. The community licence allows three nodes; high availability needs an enterprise licence.',
  zh: 'Deck 会按授权许可规划集群。社区版最多支持 3 个节点，高可用需要企业版授权许可。',
};

/** Returns the licence in the draft's package, or why it cannot be used. */
async function inPackage({
  packageId,
  image,
  deployed,
}: StepData['cluster']): Promise<{ offered?: Licence; fault?: Finding }> {
  if (image || deployed) return {};
  try {
    return { offered: parseLicence(await packageLicence(packageId)) };
  } catch (error) {
    return { fault: findingOf(error) };
  }
}

async function LicenceStep({ cluster, done, settled, findings }: StepData) {
  const [t, licences, { offered, fault }] = await Promise.all([getT(), listLicences(), inPackage(cluster)]);
  return (
    <>
      {cluster.image && cluster.licenceId === undefined ? (
        <Notice>
          {t({
            en: 'For a trial you can skip this step. The nodes then use the community licence that comes with the container image.',
            zh: '快速体验时可跳过此步：节点将使用镜像自带的社区版授权许可。',
          })}
        </Notice>
      ) : null}
      {fault && !cluster.licenceId ? (
        <Notice kind="warning" title={t(fault.message)}>
          {fault.remedy ? t(fault.remedy) : null}
        </Notice>
      ) : null}
      <LicenceForm
        cluster={cluster}
        licences={licences}
        offered={offered}
        findings={findings.filter(isOfLicence)}
      />
      <RunStep
        clusterId={cluster.id}
        until="licence"
        done={done.includes('licence')}
        settled={settled}
        hasWork={cluster.licenceId !== undefined || !cluster.image}
        activeRun={cluster.activeRun}
      />
    </>
  );
}

export default function LicencePage({ params }: ClusterPageProps) {
  return <WizardFrame params={params} slug="licence" why={why} body={LicenceStep} />;
}
