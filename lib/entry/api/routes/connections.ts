import 'server-only';
import { z } from 'zod';
import {
  enterClusterPassword,
  enterHostPassword,
  NewPasswordInput,
  retryLogin,
} from '@/lib/cluster/installations/sessions/fix-login';
import { AcceptCertificateInput, acceptCertificate } from '@/lib/cluster/records/certificates';
import { visibleConnections } from '@/lib/cluster/records/connection-problems';
import { rejectedLogins } from '@/lib/cluster/records/rejected-logins';
import { forward } from '../forward';
import { type ApiRoute, command, route } from '../route';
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

const Password = NewPasswordInput.pick({ password: true });
const HostLogin = z.object({ kind: z.enum(['ssh', 'sudo']).default('ssh') });

const write = { tag: 'Connections', role: 'operator', exempt: 'first-aid' } as const;

export const connectionRoutes: ApiRoute[] = [
  route({
    id: 'getConnections',
    method: 'GET',
    path: '/connections',
    tag: write.tag,
    summary: 'Get the rejected logins and the certificates of nodes',
    role: 'viewer',
    on: 'any',
    response: Connections,
    handle: ({ actor }) => visibleConnections(actor.access),
  }),
  command({
    ...write,
    id: 'retryClusterLogin',
    path: '/clusters/{clusterId}/login/retry',
    summary: 'Retry a stored DolphinDB password that was rejected',
    actions: ['retryLoginAction'],
    handle: ({ params, actor }) => retryLogin({ kind: 'dolphindb', targetId: params.clusterId }, actor),
  }),
  command({
    ...write,
    id: 'enterClusterPassword',
    path: '/clusters/{clusterId}/login/password',
    summary: 'Store the current password of Deck’s DolphinDB account, if the cluster accepts it',
    actions: ['enterClusterPasswordAction'],
    body: Password,
    handle: ({ params, body, actor }) => enterClusterPassword({ ...body, targetId: params.clusterId }, actor),
  }),
  command({
    ...write,
    id: 'retryHostLogin',
    path: '/hosts/{hostId}/login/retry',
    summary: 'Retry a stored SSH or sudo login that was rejected',
    actions: ['retryLoginAction'],
    body: z.object({
      kind: z.enum(['ssh', 'sudo']).optional().describe('By default SSH, and sudo too if it was rejected.'),
    }),
    async handle({ params: { hostId: targetId }, body: { kind }, actor }) {
      const rejected = kind ? [] : (await rejectedLogins()).filter((each) => each.targetId === targetId);
      const kinds = rejected.length > 0 ? rejected.map((each) => each.kind) : [kind ?? 'ssh'];
      for (const each of kinds) await retryLogin({ kind: each, targetId }, actor);
    },
  }),
  command({
    ...write,
    id: 'enterHostPassword',
    path: '/hosts/{hostId}/login/password',
    summary: 'Store a new SSH or sudo password in a host’s credential, if the host accepts it',
    role: 'administrator',
    actions: ['enterHostPasswordAction'],
    body: HostLogin.extend(Password.shape),
    handle: ({ params, body, actor }) => enterHostPassword({ ...body, targetId: params.hostId }, actor),
  }),
  forward({
    ...write,
    id: 'acceptCertificate',
    path: '/clusters/{clusterId}/certificates/accept',
    summary: 'Trust the certificate that nodes present now',
    description:
      'Take `sites` and the offered `fingerprint` from `/connections`. The fingerprint `plain` allows unencrypted logins.',
    role: 'administrator',
    actions: ['acceptCertificateAction'],
    input: AcceptCertificateInput,
    run: acceptCertificate,
  }),
];
