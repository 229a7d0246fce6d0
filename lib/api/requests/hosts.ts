import 'server-only';
import { z } from 'zod';
import { allowHostRetry } from '@/lib/cluster/records/rejected-logins';
import { notVisible } from '@/lib/core/access/access';
import { versionOf } from '@/lib/core/changes/versions';
import { addHosts } from '@/lib/inventory/hosts/add-hosts';
import { requireUnshared } from '@/lib/inventory/hosts/change-login';
import { editHost } from '@/lib/inventory/hosts/check-hosts';
import { savedHost, savedHosts } from '@/lib/inventory/hosts/saved';
import {
  AddHostsInput,
  CorrectLoginInput,
  HostRoute,
  type HostRow,
  UpdateHostInput,
} from '@/lib/inventory/hosts/schemas';
import { droppingRejected, inventoryFor } from '@/lib/inventory/hosts/tried-logins';
import { hostNow, hostsNow } from '@/lib/monitoring/status/hosts';
import { correctHosts, removeHost } from '@/lib/operations/deploy/correct-hosts';
import { db } from '@/lib/platform/db/client';
import { changesOf } from '../changes';
import { Paging, pageList, pageOf } from '../paging';
import { invalidField } from '../parse';
import { type Caller, request } from '../request';
import { Finding, named, Problem, Time, Version } from '../schemas';

export const Host = named(
  'Host',
  z.object({
    id: z.string(),
    name: z.string(),
    address: z.string().describe('The SSH address.'),
    port: z.number(),
    nodeAddress: z
      .string()
      .optional()
      .describe('The address that the DolphinDB nodes on this host use, if it differs from the SSH address.'),
    username: z.string(),
    workAs: z.string().optional().describe('The user that runs DolphinDB, if it is not the login.'),
    credentialId: z.string().describe('Empty if the token has no Deck-wide role.'),
    credential: z.string().describe('The name of the credential.'),
    via: z.string().optional().describe('The name of the jump host.'),
    ...HostRoute.shape,
    hostKey: z.string().optional(),
    clusters: z.array(
      z.object({
        id: z.string(),
        name: z.string(),
        nodeAddress: z
          .string()
          .optional()
          .describe('Set while its nodes still use a former address of the host.'),
      }),
    ),
    unreachable: z.boolean().describe('Deck cannot reach any node on this host.'),
    checkedAt: Time.optional(),
    facts: z
      .object({
        hostname: z.string(),
        arch: z.string(),
        cores: z.number(),
        os: z.object({ name: z.string() }),
        memory: z.object({ totalBytes: z.number(), availableBytes: z.number() }),
        mounts: z.array(z.object({ path: z.string(), sizeBytes: z.number(), freeBytes: z.number() })),
      })
      .optional()
      .describe('As of `checkedAt`.'),
    findings: z.array(Finding.extend({ fix: z.string().optional().describe('Pass it to `fixHost`.') })),
    lastError: Problem.optional(),
    version: Version,
  }),
);
export type Host = z.infer<typeof Host>;

export const RetryLogin = z
  .boolean()
  .describe('Sends a secret that the host has rejected one more time. Repeating this can lock the account.');

const hostView = (host: HostRow) => ({
  ...host,
  unreachable: host.silent ?? false,
  checkedAt: host.factsAt,
  version: versionOf(savedHost(host)),
});

const read = { method: 'GET', tag: 'Inventory', role: 'viewer', on: 'any' } as const;
const write = { method: 'POST', tag: 'Inventory', role: 'operator', exempt: 'deck-only' } as const;

async function visibleHost(hostId: string, { access }: Caller): Promise<HostRow> {
  const host = await hostNow(hostId, access);
  if (!host) throw notVisible();
  return host;
}

/** Returns a host as the API shows it. Throws NOT-FOUND. */
export const currentHost = async (hostId: string, actor: Caller): Promise<z.input<typeof Host>> =>
  hostView(await visibleHost(hostId, actor));

/** Names the field whose id is wrong. */
async function requireIds({
  credentialId,
  viaId,
}: {
  credentialId?: string;
  viaId?: string | null;
}): Promise<void> {
  if (credentialId !== undefined && (await db().credential.count({ where: { id: credentialId } })) === 0)
    invalidField(['credentialId'], { en: 'There is no credential with this id.', zh: '没有该 ID 的凭据。' });
  if (viaId && (await db().host.count({ where: { id: viaId } })) === 0)
    invalidField(['viaId'], { en: 'There is no host with this id.', zh: '没有该 ID 的主机。' });
}

export const hosts = {
  listHosts: request({
    ...read,
    path: '/hosts',
    summary: 'List hosts by name',
    output: pageOf(Host),
    input: Paging,
    subjects: ['hosts', 'clusters'],
    run: (_, { access }) => hostsNow(access),
    forApi: (all, paging) => pageList(all.map(hostView), paging, ({ name }) => name),
  }),
  getHost: request({
    ...read,
    path: '/hosts/{hostId}',
    summary: 'Get a host',
    output: Host,
    run: ({ hostId }, actor) => currentHost(hostId, actor),
  }),
  getInventory: request({
    method: 'GET',
    role: 'operator',
    run: (_input, _actor, { user }) => inventoryFor(user),
  }),
  addHosts: request({
    ...write,
    path: '/hosts',
    summary: 'Add hosts',
    description:
      '`addresses` is text with addresses, ranges or `host:port`, separated by commas. Deck sends no secret to a host until you call `acceptHostKey`. Only administrators can set `viaId` and `nodePorts`, which is `ssh` by default behind a jump host.',
    input: AddHostsInput.omit({ way: true }).extend(HostRoute.partial().shape),
    output: z.object({ ids: z.array(z.string()) }),
    audit: 'host.create',
    async run({ viaId = null, nodePorts = viaId ? 'ssh' : 'direct', allowPlain, ...input }, actor) {
      await requireIds({ ...input, viaId });
      return { ids: await addHosts({ ...input, way: { viaId, nodePorts, allowPlain } }, actor) };
    },
  }),
  updateHost: request({
    ...write,
    path: '/hosts/{hostId}',
    summary: 'Change a host',
    input: changesOf(
      UpdateHostInput.omit({ id: true, way: true }).extend({
        ...HostRoute.shape,
        retryLogin: RetryLogin,
        ifUnused: z
          .object({ exceptBy: z.string().max(100).optional() })
          .describe(
            'Fails with HOST-IN-USE if the host is a jump host, receives backups, or belongs to a cluster other than the one named in `exceptBy`.',
          ),
      }),
    ),
    output: Host,
    audit: 'host.update',
    replaces: async ({ hostId }, actor) => savedHost(await visibleHost(hostId, actor)),
    async run({ hostId: id, ...change }, actor) {
      const { name, credentialId, viaId, nodePorts } = { ...(await visibleHost(id, actor)), ...change };
      await requireIds(change);
      if (change.ifUnused) await requireUnshared(id, change.ifUnused.exceptBy);
      const retry = change.retryLogin ? () => allowHostRetry(id) : undefined;
      const way = { viaId, nodePorts, allowPlain: change.allowPlain };
      await droppingRejected([id], actor, () =>
        editHost({ ...change, id, name, credentialId, way }, actor, retry),
      );
      return currentHost(id, actor);
    },
  }),
  /** Gives hosts without a deployed cluster another address or login. */
  correctHosts: request({
    method: 'POST',
    role: 'operator',
    exempt: 'deck-only',
    audit: 'host.update',
    input: CorrectLoginInput,
    replaces: async ({ ids }, actor) =>
      savedHosts(await Promise.all(ids.map((id) => visibleHost(id, actor)))),
    run: (input, actor) => correctHosts(input, actor),
  }),
  deleteHost: request({
    ...write,
    path: '/hosts/{hostId}/delete',
    summary: 'Remove a host from Deck',
    audit: 'host.delete',
    input: z.object({
      draftId: z.string().max(100).optional().describe('A draft to take the host out of first.'),
    }),
    run: ({ hostId, draftId }, actor) => removeHost({ id: hostId, draftId }, actor),
  }),
};
