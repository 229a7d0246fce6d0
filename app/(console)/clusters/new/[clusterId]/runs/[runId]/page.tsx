import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { wizardStepAfter, wizardSteps } from '@/lib/operations/deploy/wizard-steps';
import { RunSection, runOr404 } from '../../../../../runs/run-section';
import type { StepData } from '../../_steps/data';
import { WizardFrame } from '../../_steps/frame';

interface Props {
  params: Promise<{ clusterId: string; runId: string }>;
}

export default async function DeploymentPage({ params }: Props): Promise<ReactNode> {
  const { role } = await pageUser('operator');
  const { clusterId, runId } = await params;
  const [t, run] = await Promise.all([getT(), runOr404(runId, clusterId)]);
  const next = run.kind === 'deploy' && wizardStepAfter(run.stages.map(({ key }) => key));
  // Destroying a draft also starts in the wizard.
  if (!next) redirect(`/runs/${runId}`);
  const number = wizardSteps.indexOf(next);
  const slug = wizardSteps[number - 1]?.slug ?? 'start';
  const wizard = `/clusters/new/${clusterId}`;
  const body = ({ cluster: { name } }: StepData): ReactNode => (
    <RunSection
      runId={runId}
      clusterId={clusterId}
      role={role}
      next={
        <Notice
          kind="ok"
          title={t(
            slug === 'start'
              ? { en: `${name} is deployed.`, zh: `${name} 已部署。` }
              : { en: `Step ${number} is done.`, zh: `第 ${number} 步已完成。` },
          )}
          action={
            <span className="flex flex-wrap gap-2">
              {slug === 'start' ? (
                <Link className={buttonClass('quiet', true)} href={`/clusters/${clusterId}/query`}>
                  {t({ en: 'Open the query workspace', zh: '打开查询工作区' })}
                </Link>
              ) : null}
              {slug === 'start' ? (
                <Link className={buttonClass('quiet', true)} href={`/clusters/${clusterId}?connect`}>
                  {t({ en: 'See how to connect', zh: '查看连接方式' })}
                </Link>
              ) : null}
              <Link className={buttonClass('primary', true)} href={`${wizard}/${next.slug}`}>
                {t({ en: `Next: ${next.title.en}`, zh: `下一步：${next.title.zh}` })}
              </Link>
            </span>
          }
        />
      }
      otherwise={
        <p className="text-muted">
          {t({
            en: 'To correct a port, setting, directory, host, package or layout, edit the draft and deploy again from ',
            zh: '如需更正端口、参数、目录、主机、安装包或布局，请修改草稿后重新执行',
          })}
          <Link className="text-accent underline" href={`${wizard}/${slug}`}>
            {t({ en: `step ${number}`, zh: `第 ${number} 步` })}
          </Link>
          {t({ en: '. Deck clears up what no longer fits.', zh: '，Deck 会清理不再适用的内容。' })}
        </p>
      }
    />
  );
  return <WizardFrame params={params} slug={slug} shownRun={runId} body={body} />;
}
