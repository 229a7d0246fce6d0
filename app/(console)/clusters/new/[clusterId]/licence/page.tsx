import { Notice } from '@/components/ui/notice';
import { LicenceForm } from '@/components/wizard/licence-form';
import { RunStep } from '@/components/wizard/run-step';
import { getT } from '@/lib/core/i18n/locale';
import { listLicences } from '@/lib/inventory/licences/licences';
import type { ClusterPageProps } from '../../../../page-props';
import { addLicenceAction, updateDraftAction } from '../../../actions';
import type { StepData } from '../_steps/data';
import { WizardFrame } from '../_steps/frame';

const licenceRules = /^V-(LIC|RES-0[1569])/;

const why = {
  en: 'The licence limits the number of nodes, the number of cores and the amount of memory. Every host must have the same licence file. The community licence included with DolphinDB allows three nodes. A high-availability cluster runs several nodes on each of three hosts, so it needs an enterprise licence.',
  zh: '授权许可决定集群可用的节点数、CPU 核数与内存，每台主机上的授权许可文件必须相同。安装包自带的社区版授权许可仅支持 3 个节点；高可用集群要在三台主机上各运行多个节点，因此需要企业版授权许可。',
};

async function LicenceStep({ cluster, done, settled, findings }: StepData) {
  const [t, licences] = await Promise.all([getT(), listLicences()]);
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
      <LicenceForm
        cluster={cluster}
        licences={licences}
        findings={findings.filter((f) => licenceRules.test(f.rule))}
        add={addLicenceAction}
        save={updateDraftAction}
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
