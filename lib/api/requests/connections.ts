import 'server-only';
import { z } from 'zod';
import {
  enterClusterPassword,
  enterHostPassword,
  retryLogin,
} from '@/lib/cluster/installations/sessions/fix-login';
import { AcceptCertificateInput, acceptCertificate } from '@/lib/cluster/records/certificates';
import { visibleConnections, visibleProblems } from '@/lib/cluster/records/connection-problems';
import { rejectedLogins } from '@/lib/cluster/records/rejected-logins';
import { request } from '../request';
import { Time } from '../schemas';

const Transport = z
  .union([
    z.literal('plain'),
    z.object({ fingerprint: z.string(), subject: z.string(), issuer: z.string(), validTo: z.string() }),
  ])
  .optional();

const Connections = z.object({
  logins: z.array(
    z.object({
      kind: z.string().describe('dolphindb, ssh or sudo.'),
      targetId: z.string().describe('The id of the cluster or host.'),
      name: z.string(),
      user: z.string(),
      seen: z.string(),
      at: Time,
    }),
  ),
  certificates: z.array(
    z.object({
      clusterId: z.string(),
      alias: z.string(),
      site: z.string(),
      trusted: Transport,
      offered: Transport.describe(
        'What the node presents instead. It gets no password until you accept that.',
      ),
    }),
  ),
});

const Password = z.object({ password: z.string().min(1).max(200) });
const HostLogin = z.object({ kind: z.enum(['ssh', 'sudo']).default('ssh') });

const write = { method: 'POST', tag: 'Connections', role: 'operator', exempt: 'first-aid' } as const;

export const connections = {
  getConnections: request({
    method: 'GET',
    path: '/connections',
    tag: write.tag,
    summary: 'Get the rejected logins and the certificates of nodes',
    role: 'viewer',
    on: 'any',
    output: Connections,
    run: (_, { access }) => visibleConnections(access),
  }),
  listConnectionProblems: request({
    method: 'GET',
    role: 'viewer',
    on: 'any',
    run: (_, { access }) => visibleProblems(access),
  }),
  retryClusterLogin: request({
    ...write,
    path: '/clusters/{clusterId}/login/retry',
    summary: 'Retry a stored DolphinDB password that was rejected',
    audit: 'login.retry',
    run: ({ clusterId }, actor) => retryLogin({ kind: 'dolphindb', targetId: clusterId }, actor),
  }),
  enterClusterPassword: request({
    ...write,
    path: '/clusters/{clusterId}/login/password',
    summary: 'Store the current password of Deck’s DolphinDB account, if the cluster accepts it',
    input: Password,
    audit: 'login.new-password',
    run: ({ clusterId, password }, actor) => enterClusterPassword({ targetId: clusterId, password }, actor),
  }),
  retryHostLogin: request({
    ...write,
    path: '/hosts/{hostId}/login/retry',
    summary: 'Retry a stored SSH or sudo login that was rejected',
    input: z.object({
      kind: z.enum(['ssh', 'sudo']).optional().describe('By default SSH, and sudo too if it was rejected.'),
    }),
    audit: 'login.retry',
    async run({ hostId: targetId, kind }, actor) {
      const rejected = kind ? [] : (await rejectedLogins()).filter((each) => each.targetId === targetId);
      const kinds = rejected.length > 0 ? rejected.map((each) => each.kind) : [kind ?? 'ssh'];
      for (const each of kinds) await retryLogin({ kind: each, targetId }, actor);
    },
  }),
  enterHostPassword: request({
    ...write,
    path: '/hosts/{hostId}/login/password',
    summary: 'Store a new SSH or sudo password in a host’s credential, if the host accepts it',
    role: 'administrator',
    input: HostLogin.extend(Password.shape),
    audit: 'login.new-password',
    run: ({ hostId, ...login }, actor) => enterHostPassword({ ...login, targetId: hostId }, actor),
  }),
  acceptCertificate: request({
    ...write,
    path: '/clusters/{clusterId}/certificates/accept',
    summary: 'Trust the certificate that nodes present now',
    description:
      'Take `sites` and the offered `fingerprint` from `/connections`. The fingerprint `plain` allows unencrypted logins.',
    role: 'administrator',
    input: AcceptCertificateInput,
    audit: 'cluster.pin-certificate',
    run: acceptCertificate,
  }),
};
