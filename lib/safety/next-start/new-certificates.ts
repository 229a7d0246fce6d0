// Asks once about all certificates that a plan's starts would change.
import 'server-only';
import { listCertificates } from '@/lib/cluster/records/certificates';
import { confirmedIn, renewalOf } from '@/lib/cluster/records/renewals';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { counted } from '@/lib/core/text';
import type { Certificate } from '@/lib/protocols/dolphindb/tls';
import { acceptedFor } from '@/lib/runs/accepted';
import type { ActionContext } from '@/lib/runs/action';
import type { NextStart } from './next-start';

interface Renewal {
  alias: string;
  cover: string;
  shown: string;
}

function renewalAt(
  { node, keys, certificate, faults }: NextStart,
  pinned: Certificate,
  accepted: string[],
): Renewal[] {
  const { alias, hostId, address } = node;
  const renewal = (next: string, shown: string) => [
    { alias, shown, cover: renewalOf(alias, pinned.fingerprint, next) },
  ];
  const path = `${keys}/server.crt`;
  const file = `${hostId} ${path}`;
  const isMissing = faults.some(({ fault }) => fault === 'no-certificate' || fault === 'half-certificate');
  // The first node that starts creates the file for the others on its host.
  if (isMissing || confirmedIn(accepted, alias, pinned.fingerprint).includes(file))
    return renewal(file, `${address}:${path}`);
  if (!certificate || certificate.fingerprint256 === pinned.fingerprint) return [];
  const { fingerprint256, subject, issuer, validTo } = certificate;
  const oneLine = (name = '') => name.replaceAll('\n', ', ').slice(0, 300);
  // The connection itself verifies a renewal by a trusted authority.
  if (pinned.verified && issuer !== subject && oneLine(issuer) === pinned.issuer) return [];
  return renewal(fingerprint256, `${oneLine(subject)}, notAfter=${validTo}\nSHA-256 ${fingerprint256}`);
}

export async function newCertificateFindings(
  { clusterId, runId }: ActionContext,
  starts: NextStart[],
): Promise<Finding[]> {
  const secured = starts.filter(({ keys }) => keys);
  if (secured.length === 0) return [];
  const [rows, accepted] = await Promise.all([listCertificates(clusterId), acceptedFor(runId)]);
  const renewals = rows.flatMap(({ alias, trusted }) => {
    const start = secured.find(({ node }) => node.alias === alias);
    return start && typeof trusted === 'object' ? renewalAt(start, trusted, accepted) : [];
  });
  if (renewals.length === 0) return [];
  return [
    finding.warning('START-NEW-CERTIFICATE', {
      en: `${counted(renewals.length, 'node')} will start with a new HTTPS certificate. If you confirm, Deck trusts it and signs in with the cluster’s password.`,
      zh: `${renewals.length} 个节点启动后将使用新的 HTTPS 证书。确认后，Deck 将信任新证书，并使用集群密码登录。`,
      seen: [...groupBy(renewals, ({ shown }) => shown)]
        .map(([shown, own]) => `${own.map(({ alias }) => alias).join(', ')}: ${shown}`)
        .join('\n'),
      covers: renewals.map(({ cover }) => cover),
      accept: 'read',
      remedy: {
        en: 'Confirm if you renewed the certificate. Otherwise put the earlier server.crt and serverPrivate.key back on the hosts.',
        zh: '若证书是您更换的，请确认；否则请在主机上恢复原来的 server.crt 和 serverPrivate.key。',
      },
    }),
  ];
}
