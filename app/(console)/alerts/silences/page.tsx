import { SilencesPanel } from '@/components/alerts/silences-panel';
import { listSilences, SilenceInput, silenceableClusters } from '@/lib/alerts/rules/silences';
import { can } from '@/lib/core/access/access';
import { pageUser } from '@/lib/identity/auth/session';

/** The Silence link of an open alert passes its scope. */
const Scope = SilenceInput.pick({ rule: true, subject: true }).extend({
  clusterId: SilenceInput.shape.clusterId.unwrap(),
});

export default async function SilencesPage({ searchParams }: { searchParams: Promise<unknown> }) {
  const { access } = await pageUser('viewer', 'any');
  const scope = Scope.safeParse(await searchParams).data;
  return (
    <SilencesPanel
      rows={await listSilences(access)}
      clusters={await silenceableClusters(access)}
      maySilenceAll={can(access, 'operator')}
      suggested={can(access, 'viewer', scope?.clusterId) ? scope : undefined}
    />
  );
}
