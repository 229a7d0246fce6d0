import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { AfterReplicaRun } from '@/components/operations/replicas/after-run';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { can } from '@/lib/core/access';
import { getT } from '@/lib/core/i18n/locale';
import { clusterOfRun } from '@/lib/identity/auth/scope';
import { pageUser } from '@/lib/identity/auth/session';
import { RunSection, runOr404 } from '../run-section';

export const metadata: Metadata = { title: 'Run · 任务' };

/** An upgrade can remain open after its run finishes. */
async function UpgradeLink({ clusterId }: { clusterId: string }) {
  const t = await getT();
  return (
    <Notice
      title={t({
        en: 'The Maintenance → Upgrade page shows the state of the upgrade and any next step.',
        zh: '升级的状态和后续操作见“运维 → 升级”页面。',
      })}
      action={
        <Link className={buttonClass('primary', true)} href={`/clusters/${clusterId}/upgrade`}>
          {t({ en: 'Go to the upgrade', zh: '前往升级页面' })}
        </Link>
      }
    />
  );
}

/** A move also remains open after its run, until it is finalized. */
async function AfterSetup({ clusterId, moved }: { clusterId: string; moved: boolean }) {
  const t = await getT();
  const kept = {
    en: 'The nodes have moved, but a copy of their data remains on the old hosts. Deck deletes that copy when you finalize the move.',
    zh: '节点已迁移。原主机上仍保留一份旧数据，确认完成迁移时才会删除。',
  };
  return (
    <Notice
      kind="ok"
      title={t(moved ? kept : { en: 'Done.', zh: '已完成。' })}
      action={
        <Link className={buttonClass('primary', true)} href={`/clusters/${clusterId}/config/setup`}>
          {t({ en: 'Go to Scaling', zh: '前往扩缩容' })}
        </Link>
      }
    />
  );
}

/** The wizard shows the same run with its next step. */
async function WizardLink({ clusterId, runId }: { clusterId: string; runId: string }): Promise<ReactNode> {
  const t = await getT();
  return (
    <Notice
      kind="ok"
      title={t({ en: 'Done.', zh: '已完成。' })}
      action={
        <Link className={buttonClass('primary', true)} href={`/clusters/new/${clusterId}/runs/${runId}`}>
          {t({ en: 'Continue in the wizard', zh: '返回部署向导' })}
        </Link>
      }
    />
  );
}

export default async function RunRoute({ params }: { params: Promise<{ runId: string }> }) {
  const { runId } = await params;
  const clusterId = await clusterOfRun(runId);
  const user = await pageUser('viewer', { clusterId });
  const run = await runOr404(runId, clusterId);
  const next =
    run.kind === 'deploy' && can(user.access, 'operator') ? (
      <WizardLink clusterId={run.clusterId} runId={runId} />
    ) : undefined;
  const moved = run.stages.some(({ key }) => key === 'carry');
  const setup = run.kind === 'setup' ? <AfterSetup clusterId={run.clusterId} moved={moved} /> : undefined;
  const about = run.kind.startsWith('upgrade') ? <UpgradeLink clusterId={run.clusterId} /> : undefined;
  return (
    <RunSection
      isPage
      runId={runId}
      clusterId={run.clusterId}
      role={user.role}
      next={
        <>
          {next ?? setup ?? about}
          <AfterReplicaRun run={run} />
        </>
      }
      otherwise={about}
    />
  );
}
