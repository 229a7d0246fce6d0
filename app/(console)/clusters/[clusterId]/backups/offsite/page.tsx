import type { Metadata } from 'next';
import { CopiesPanel } from '@/components/table-backups/offsite/copies-panel';
import { PolicyStates } from '@/components/table-backups/offsite/policy-states';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { can } from '@/lib/core/access/access';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { listTargetNames } from '@/lib/table-backups/offsite-storage/targets';
import { offsiteView } from '@/lib/table-backups/offsite-storage/view';
import { offsiteStates } from '@/lib/table-backups/policies/offsite';
import { clusterOr404 } from '../../cluster';

export const metadata: Metadata = { title: 'Off-site copies · 异地副本' };

interface Props {
  params: Promise<{ clusterId: string }>;
  searchParams: Promise<{ source?: string }>;
}

export default async function OffsitePage({ params, searchParams }: Props) {
  const { access } = await pageUser('viewer', params);
  const { id } = await clusterOr404((await params).clusterId);
  const [t, view, states, targets] = await Promise.all([
    getT(),
    offsiteView(id, access, (await searchParams).source),
    offsiteStates(id),
    listTargetNames(id),
  ]);
  return (
    <>
      {states.length > 0 ? <PolicyStates states={states} targets={targets} /> : null}
      <CopiesPanel clusterId={id} view={view} targets={targets} mayOperate={can(access, 'operator', id)}>
        {can(access, 'administrator') ? (
          <Link className={buttonClass('plain', true)} href="/settings/offsite">
            {t({ en: 'Manage off-site targets', zh: '管理异地存储目标' })}
          </Link>
        ) : null}
      </CopiesPanel>
    </>
  );
}
