'use client';

import { type ReactNode, useState } from 'react';
import { Button } from '@/components/ui/button';
import { Fold } from '@/components/ui/fold';
import { lazily } from '@/components/ui/lazily';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { draftSteps, type WizardSlug, wizardSteps } from '@/lib/operations/deploy/wizard-steps';
import type { InputOf } from '@/lib/registry/kinds';
import { StepFooter, StepLink } from './step-footer';
import { StepLinks, UnsavedNotice } from './unsaved';
import { useWizardEdits } from './wizard-edits';

const DeployReview = lazily(() => import('./deploy-review'));

type Until = InputOf<'deploy'>['until'];

export const deployVerb: Text = { en: 'Deploy and start', zh: '部署并启动' };

const words: Record<Until | 'image', { doNow: Text; next: WizardSlug }> = {
  image: {
    doNow: { en: 'Pull or load the image now', zh: '立即准备镜像' },
    next: 'licence',
  },
  download: {
    doNow: { en: 'Distribute and unpack now', zh: '立即分发并解压' },
    next: 'licence',
  },
  licence: {
    doNow: { en: 'Install the licence now', zh: '立即安装授权许可' },
    next: 'configuration',
  },
  configuration: {
    doNow: { en: 'Write the files now', zh: '立即写入配置文件' },
    next: 'start',
  },
  start: {
    doNow: deployVerb,
    next: 'database',
  },
};

const optional = { en: 'Optional. The deployment also does this.', zh: '可跳过，部署时会自动完成。' };
const again = { en: 'Deck skips what is already done.', zh: 'Deck 会跳过已完成的部分。' };
const incomplete = {
  en: 'First fill in the missing details in this step and the earlier steps.',
  zh: '请先补全本步及之前步骤中缺少的信息。',
};
const underWay = { en: 'A run is in progress on this cluster.', zh: '该集群有正在执行的任务。' };

interface Props {
  clusterId: string;
  until: Until;
  /** The first step installs an image instead of a package. */
  image?: boolean;
  done: boolean;
  /** Steps whose choices allow the deployment to start. */
  settled: WizardSlug[];
  /** Whether there is anything to do on the hosts before the deployment. */
  hasWork?: boolean;
  activeRun: string | undefined;
}

/** The steps that must be complete before deploying up to `until`. */
const neededFor = (until: Until) =>
  draftSteps.slice(0, wizardSteps.findIndex(({ slug }) => slug === until) + 1);

/** A step's sticky footer, below a fold that carries out the step on the hosts now. */
export function RunStep(props: Props) {
  const { clusterId, until, image = false, done, settled, hasWork = true, activeRun } = props;
  const t = useT();
  const [asking, setAsking] = useState(false);
  const { doNow, next } = words[image ? 'image' : until];
  const isUnsaved = useWizardEdits().unsaved.length > 0;
  const blocked = activeRun
    ? t(underWay)
    : isUnsaved && t({ en: 'Save your changes first.', zh: '请先保存修改。' });
  const missing = neededFor(until).filter((slug) => !settled.includes(slug));
  const isLast = until === 'start';
  const maySkip = !isLast && next !== 'start' && draftSteps.every((slug) => settled.includes(slug));
  const linkTo = (slug: WizardSlug, label: Text): ReactNode => (
    <StepLink
      kind={slug === next ? 'primary' : 'quiet'}
      href={`/clusters/new/${clusterId}/${slug}`}
      label={label}
    />
  );
  const ownRun = {
    blocked: blocked || (missing.length > 0 && t(incomplete)),
    onClick: () => setAsking(true),
    children: t(doNow),
  };
  const deploysNext = isLast && !done;
  return (
    <>
      {hasWork && !deploysNext ? (
        <Fold title={t({ en: 'Run this step separately', zh: '单独执行此步骤' })}>
          <div className="flex flex-wrap items-center gap-3">
            <Button small {...ownRun} />
            <span className="text-sm text-muted">{t(isLast ? again : optional)}</span>
          </div>
        </Fold>
      ) : null}
      <StepFooter
        clusterId={clusterId}
        step={until}
        notices={
          <>
            <UnsavedNotice clusterId={clusterId} here={until} />
            {isLast && missing.length > 0 ? (
              <Notice
                kind="warning"
                title={t({ en: 'Not ready to deploy yet:', zh: '尚不能部署，请先完成：' })}
              >
                <StepLinks clusterId={clusterId} slugs={missing} />
              </Notice>
            ) : null}
          </>
        }
      >
        {maySkip ? linkTo('start', { en: 'Skip to step 4', zh: '跳到第 4 步' }) : null}
        {deploysNext ? (
          <Button kind="primary" {...ownRun} />
        ) : (
          linkTo(next, { en: 'Next step', zh: '下一步' })
        )}
        {asking ? (
          <DeployReview clusterId={clusterId} until={until} verb={doNow} onClose={() => setAsking(false)} />
        ) : null}
      </StepFooter>
    </>
  );
}
