import type { ReactNode } from 'react';
import { CertificatesPanel } from '@/components/cluster/connections/certificates-panel';
import { RejectedLogins } from '@/components/cluster/connections/rejected-logins';
import { shownCertificates } from '@/lib/cluster/records/certificates';
import { rejectedLogins, rejectedText } from '@/lib/cluster/records/rejected-logins';
import { hasRole, type RoleName } from '@/lib/core/access/roles';

// Both parts read only Deck's own records, so they also show while the cluster is down.

interface Props {
  clusterId: string;
  /** On this cluster. */
  userRole: RoleName;
}

/** Shown while the cluster rejects the password of the account that Deck uses. */
export async function RejectedClusterLogin({ clusterId, userRole }: Props): Promise<ReactNode> {
  const logins = (await rejectedLogins(clusterId))
    .filter(({ kind }) => kind === 'dolphindb')
    .map((login) => ({ login, title: rejectedText(login) }));
  if (logins.length === 0) return null;
  return <RejectedLogins logins={logins} userRole={userRole} />;
}

/** Shown once a node has served HTTPS. */
export async function ClusterCertificates({ clusterId, userRole }: Props): Promise<ReactNode> {
  const rows = (await shownCertificates()).filter((row) => row.clusterId === clusterId);
  if (rows.length === 0) return null;
  return <CertificatesPanel rows={rows} mayAccept={hasRole(userRole, 'administrator')} />;
}
