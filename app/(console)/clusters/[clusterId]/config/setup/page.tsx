import type { Metadata } from 'next';
import { SetupEditor } from '@/components/operations/scaling/setup-editor';
import { ErrorNotice } from '@/components/ui/error-notice';
import { hasRole } from '@/lib/core/access/roles';
import { publicError } from '@/lib/core/http/http';
import { defaultRemedies, withRemedies } from '@/lib/core/remedies/remedies';
import { CHANGE_CODES } from '@/lib/core/topology/change-nodes-findings';
import { pageUser } from '@/lib/identity/auth/session';
import { nodesOfRevision } from '@/lib/operations/scaling/restore-revision';
import { shownSetup } from '@/lib/operations/shared/mask-secrets';
import { clusterOr404 } from '../../cluster';

export const metadata: Metadata = { title: 'Scaling · 扩缩容' };

interface Props {
  params: Promise<{ clusterId: string }>;
  /**
   * `back`: the revision whose nodes to restore. `undo`, `finish`: the interrupted node change to end. `address`: the
   * host to renumber.
   */
  searchParams: Promise<Partial<Record<'back' | 'undo' | 'finish' | 'address', string | string[]>>>;
}

export default async function SetupPage({ params, searchParams }: Props) {
  const { role, access } = await pageUser('viewer', params);
  const [{ clusterId }, { back, undo, finish, address }] = await Promise.all([params, searchParams]);
  const cluster = await clusterOr404(clusterId);
  if (!cluster.deployed) return null;
  const mayEdit = hasRole(role, 'operator');
  const loadView = async () => ({
    ...(await shownSetup(clusterId, access)),
    remedies: defaultRemedies(CHANGE_CODES),
  });
  const revertOf = Number(back);
  if (mayEdit && Number.isSafeInteger(revertOf) && revertOf > 0) {
    const found = await nodesOfRevision(clusterId, revertOf).catch(publicError);
    if ('code' in found) return <ErrorNotice error={withRemedies(found)} />;
    const { hosts, add, remove } = found.nodeChange;
    const nodeChange = { hosts, add, remove };
    return <SetupEditor view={await loadView()} role={role} back={{ revertOf, nodeChange }} />;
  }
  const view = await loadView();
  if (mayEdit && view.half?.canFinish && view.half.origin === finish) {
    const title = { en: 'Keep high availability', zh: '保留高可用' };
    const nodeChange = { hosts: [], add: [], remove: [] };
    return <SetupEditor view={view} role={role} back={{ finishes: view.half.origin, nodeChange, title }} />;
  }
  const made = [view.half, view.revertible].find((each) => each && each.origin === undo);
  const asked = mayEdit && !view.half ? view.spec.hosts.find((host) => host.address === address) : undefined;
  if (!mayEdit || !made) return <SetupEditor view={view} role={role} address={asked?.address} />;
  const nodeChange = {
    hosts: [],
    add: view.spec.nodes.filter(({ alias }) => made.nodeChange.remove.includes(alias)),
    remove: made.nodeChange.add.map(({ alias }) => alias),
    ...(made.nodeChange.addresses && { addresses: [] }),
  };
  const title = made.nodeChange.ha && { en: 'Return to the single controller', zh: '回退到单控制节点' };
  return (
    <SetupEditor
      view={view}
      role={role}
      back={{ undoes: made.origin, nodeChange, ...(title && { title }) }}
    />
  );
}
