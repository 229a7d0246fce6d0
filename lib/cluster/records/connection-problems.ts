import 'server-only';
import { type Access, can } from '@/lib/core/access/access';
import { allRejections } from '@/lib/core/access/login-guard';
import type { Text } from '@/lib/core/text';
import { memoryInput, sharedValue } from '@/lib/platform/db/shared-value';
import { blockedText } from './certificate-trust';
import type { CertificateRow } from './certificates';
import { listCertificates, shownCertificates } from './certificates';
import type { RejectedLogin } from './rejected-logins';
import { rejectedLogins, rejectedText } from './rejected-logins';

/** Something that keeps Deck from signing in until a user acts. */
export interface ConnectionProblem {
  kind: 'login-rejected' | 'certificate-changed';
  /** Unique within a cluster and kind. */
  subject: string;
  message: Text;
  seen: string;
  /** It concerns DolphinDB's account, and not a host's. */
  isAccount?: boolean;
}

/** Returns the rejected logins and untrusted nodes of one cluster, or of everything. */
export async function connectionProblems(clusterId?: string): Promise<ConnectionProblem[]> {
  const [logins, certificates] = await Promise.all([rejectedLogins(clusterId), listCertificates(clusterId)]);
  return problemsOf({ logins, certificates });
}

/** The same for one cluster, shared until it changes. */
export const currentProblems = sharedValue('alert-connections', (clusterId) => {
  memoryInput(() =>
    allRejections()
      .map(({ id, at }) => `${id} ${Number(at)}`)
      .join(),
  );
  return connectionProblems(clusterId);
});

interface Connections {
  logins: RejectedLogin[];
  certificates: CertificateRow[];
}

/** Returns the rejected logins of the hosts and clusters that a user sees. */
export async function visibleLogins(access: Access): Promise<RejectedLogin[]> {
  const all = await rejectedLogins();
  if (access.deck) return all;
  const clusterIds = all.length > 0 ? Object.keys(access.clusters) : [];
  const own = (await Promise.all(clusterIds.map((id) => rejectedLogins(id)))).flat();
  const logins = all
    .filter((login) => own.some(({ kind, targetId }) => kind === login.kind && targetId === login.targetId))
    // Other clusters may share the credential.
    .map(({ credential, ...login }) => ({
      ...login,
      ...(credential && { credential: { ...credential, name: '', hosts: 1 } }),
    }));
  return logins;
}

/** Returns the rejected logins and the certificates of the clusters that a user sees. */
export async function visibleConnections(access: Access): Promise<Connections> {
  const [logins, certificates] = await Promise.all([visibleLogins(access), shownCertificates()]);
  return { logins, certificates: certificates.filter(({ clusterId }) => can(access, 'viewer', clusterId)) };
}

export interface LinkedProblem extends ConnectionProblem {
  /** The page on which it is fixed. */
  href: string;
}

/** Returns the problems that a user sees in the banner. */
export const visibleProblems = async (access: Access): Promise<LinkedProblem[]> =>
  problemsOf(await visibleConnections(access));

function problemsOf({ logins, certificates }: Connections): LinkedProblem[] {
  return [
    ...logins.map(
      (login): LinkedProblem => ({
        kind: 'login-rejected',
        subject: login.kind === 'dolphindb' ? login.user : `${login.name} ${login.kind}`,
        message: rejectedText(login),
        seen: login.seen,
        ...(login.kind === 'dolphindb' && { isAccount: true }),
        href: login.kind === 'dolphindb' ? `/clusters/${login.targetId}/health#login` : '/hosts#login',
      }),
    ),
    ...certificates.flatMap(({ clusterId, alias, offered }): LinkedProblem[] => {
      if (!offered) return [];
      const seen = offered === 'plain' ? '' : `SHA-256 ${offered.fingerprint}`;
      const href = `/clusters/${clusterId}/health#certificates`;
      return [
        { kind: 'certificate-changed', subject: alias, message: blockedText(alias, offered), seen, href },
      ];
    }),
  ];
}
