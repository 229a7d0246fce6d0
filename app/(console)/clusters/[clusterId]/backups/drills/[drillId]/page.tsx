import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { DrillReport } from '@/components/table-backups/restore/drill-report';
import { PrintButton } from '@/components/table-backups/restore/print-button';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { getT } from '@/lib/core/i18n/locale';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { pageUser } from '@/lib/identity/auth/session';
import { listDrills } from '@/lib/table-backups/restore/drill-report';
import { clusterOr404 } from '../../../cluster';

export const metadata: Metadata = { title: 'Restore drill report · 恢复演练报告' };

export default async function DrillPage({
  params,
}: {
  params: Promise<{ clusterId: string; drillId: string }>;
}) {
  await pageUser('viewer', params);
  const { clusterId, drillId } = await params;
  await clusterOr404(clusterId);
  const [t, [drill]] = await Promise.all([getT(), listDrills({ clusterId, id: drillId }).then(withRemedies)]);
  if (!drill) notFound();
  return (
    <div className="flex max-w-4xl flex-col gap-3">
      <div className="flex gap-2">
        <PrintButton />
        {drill.runId ? (
          <Link className={buttonClass('plain', true)} href={`/runs/${drill.runId}`}>
            {t({ en: 'Open the run', zh: '查看任务' })}
          </Link>
        ) : null}
      </div>
      <DrillReport drill={drill} t={t} />
    </div>
  );
}
