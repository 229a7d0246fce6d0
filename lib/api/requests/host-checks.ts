import 'server-only';
import { z } from 'zod';
import { allowHostRetry, allowKeyRetry } from '@/lib/cluster/records/rejected-logins';
import { atField } from '@/lib/core/input/at-field';
import { fingerprintRule } from '@/lib/core/input/patterns';
import { textWithRemedy } from '@/lib/core/remedies/remedies';
import { requireAddress } from '@/lib/inventory/hosts/address-range';
import { checkBetweenHosts } from '@/lib/inventory/hosts/check-connectivity';
import { fetchKey, fixHost, recheckHosts } from '@/lib/inventory/hosts/check-hosts';
import { acceptHostKey, offeredKey } from '@/lib/inventory/hosts/host-key';
import { expandPorts } from '@/lib/inventory/hosts/port-list';
import { hostsWithKeyAt } from '@/lib/inventory/hosts/same-machine';
import { HostRoute } from '@/lib/inventory/hosts/schemas';
import { db } from '@/lib/platform/db/client';
import { invalidField } from '../parse';
import { request } from '../request';
import { Finding } from '../schemas';
import { currentHost, Host, RetryLogin } from './hosts';

const Fingerprint = z
  .string()
  .regex(/^SHA256:[A-Za-z0-9+/]{43}$/, fingerprintRule)
  .describe('As `ssh-keygen -l` prints it.');

const Ids = z.object({ ids: z.array(z.string()).max(256) });

const post = { method: 'POST', role: 'operator' } as const;
const write = { ...post, tag: 'Inventory' } as const;

export const hostChecks = {
  recogniseHost: request({
    ...write,
    path: '/hosts/recognise',
    summary: 'Find the hosts whose SSH key is presented at an address',
    description: 'Deck does not sign in there. Only hosts of deployed clusters are listed.',
    exempt: 'reads',
    input: z.object({
      address: z.string().min(1).max(253),
      port: z.number().int().min(1).max(65_535).default(22),
      viaId: HostRoute.shape.viaId.optional().describe('A jump host. It is used only for administrators.'),
    }),
    output: z.object({
      hosts: z.array(z.object({ id: z.string(), respondsAtStoredAddress: z.boolean() })),
    }),
    async run({ address, port, viaId = null }, actor) {
      const at = {
        address: requireAddress(address),
        port,
        viaId: actor.role === 'administrator' ? viaId : null,
      };
      return { hosts: await hostsWithKeyAt(at) };
    },
  }),
  scanHostKey: request({
    ...write,
    path: '/hosts/{hostId}/key/scan',
    summary: 'Fetch the SSH key of a host without signing in',
    exempt: 'reads',
    input: z.object({
      expected: z
        .array(Fingerprint)
        .max(1000)
        .optional()
        .describe('A host has keys of several types. If one of them is listed here, Deck returns that one.'),
    }),
    output: z.object({
      algorithm: z.string(),
      fingerprint: z.string(),
      pinned: z.string().optional().describe('The key that Deck trusts, if it is a different one.'),
    }),
    run: ({ hostId, expected }) => offeredKey(hostId, expected),
  }),
  /** A host that does not respond is omitted from `keys`, and listed in `silent` with the reason. */
  fetchHostKeys: request({
    ...post,
    exempt: 'reads',
    input: Ids,
    async run({ ids }) {
      const results = await Promise.allSettled(ids.map((id) => fetchKey(id)));
      const keys = results.flatMap((r) => (r.status === 'fulfilled' ? [r.value] : []));
      const silent = results.flatMap((r, i) =>
        r.status === 'rejected' ? [{ hostId: ids[i] ?? '', why: textWithRemedy(r.reason) }] : [],
      );
      return { keys, silent };
    },
  }),
  acceptHostKey: request({
    ...write,
    path: '/hosts/{hostId}/key/accept',
    summary: 'Trust an SSH host key, then sign in and check the host',
    description:
      'Get the fingerprint from the host’s administrator. If the check fails, the response has `lastError`.',
    exempt: 'first-aid',
    input: z.object({ fingerprint: Fingerprint }),
    output: Host,
    audit: 'host.accept-key',
    async run(key, actor) {
      await acceptHostKey(key, actor);
      await recheckHosts([key.hostId]);
      return currentHost(key.hostId, actor);
    },
  }),
  acceptHostKeys: request({
    ...post,
    exempt: 'first-aid',
    audit: 'host.accept-key',
    input: z.object({ keys: z.array(z.object({ hostId: z.string(), fingerprint: Fingerprint })).max(256) }),
    async run({ keys }, actor) {
      for (const key of keys) await acceptHostKey(key, actor);
      return recheckHosts(keys.map(({ hostId }) => hostId));
    },
  }),
  checkHost: request({
    ...write,
    path: '/hosts/{hostId}/check',
    summary: 'Sign in to a host and check it',
    description:
      'If the check fails, the response has `lastError`, and its facts and findings are those of the last successful check.',
    exempt: 'reads',
    input: z.object({ retryLogin: RetryLogin.optional() }),
    output: Host,
    async run({ hostId, retryLogin }, actor) {
      const { id } = await currentHost(hostId, actor);
      if (retryLogin) await allowHostRetry(id);
      await recheckHosts([id]);
      return currentHost(id, actor);
    },
  }),
  checkHosts: request({
    ...post,
    exempt: 'reads',
    input: Ids,
    async run({ ids }) {
      await allowKeyRetry(ids);
      return recheckHosts(ids);
    },
  }),
  fixHost: request({
    ...write,
    path: '/hosts/{hostId}/fix',
    summary: 'Apply the fix of a finding, and check the host again',
    input: z.object({ fix: z.string().max(60).describe('The `fix` of one of the host’s findings.') }),
    output: Host,
    audit: 'host.fix',
    async run(input, actor) {
      await fixHost(input, actor);
      return currentHost(input.hostId, actor);
    },
  }),
  checkBetweenHosts: request({
    ...write,
    path: '/hosts/check-connectivity',
    summary: 'Compare the clocks of hosts, and test ports between them',
    exempt: 'reads',
    input: z.object({
      ids: z.array(z.string()).max(50),
      ports: z.string().max(500).describe('Such as `8900-8903, 8910`.'),
    }),
    output: z.object({ findings: z.array(Finding), tried: z.number(), reached: z.number() }),
    async run({ ids, ports }) {
      if ((await db().host.count({ where: { id: { in: ids } } })) < ids.length)
        invalidField(['ids'], {
          en: 'An id is repeated, or is not that of a host.',
          zh: '有 ID 重复，或不是主机的 ID。',
        });
      const numbers = atField('ports', () => expandPorts(ports));
      return checkBetweenHosts(ids, () => numbers);
    },
  }),
};
