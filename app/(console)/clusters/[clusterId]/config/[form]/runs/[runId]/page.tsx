import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import type { ReactNode } from 'react';
import { RestartMarks } from '@/components/operations/configure/restart-marks';
import { ResultNotice } from '@/components/runs/result-notice';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { runPath } from '@/lib/runs/run-path';
import { RunSection } from '../../../../../../runs/run-section';

export const metadata: Metadata = { title: 'Config · 配置' };

interface Props {
  params: Promise<{ clusterId: string; form: string; runId: string }>;
}

/** The progress of a config change, below the tab on which it was made. */
export default async function ConfigRunPage({ params }: Props): Promise<ReactNode> {
  const user = await pageUser('viewer', params);
  const { clusterId, form, runId } = await params;
  const back = `/clusters/${clusterId}/config/${form}`;
  if (!runPath(runId, back).startsWith(back)) notFound();
  const t = await getT();
  return (
    <RunSection
      runId={runId}
      clusterId={clusterId}
      role={user.role}
      next={
        <>
          <ResultNotice withoutLinks runId={runId} clusterId={clusterId} />
          <RestartMarks brief />
          <Link className={`${buttonClass('primary')} self-start`} href={back}>
            {t({ en: 'Back to the settings', zh: '返回配置' })}
          </Link>
        </>
      }
    />
  );
}
