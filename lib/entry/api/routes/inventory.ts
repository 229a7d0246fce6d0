import 'server-only';
import { z } from 'zod';
import { notVisible } from '@/lib/core/access';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { listLicences } from '@/lib/inventory/licences/licences';
import { listPackages } from '@/lib/inventory/packages/packages';
import { hostNow, hostsNow } from '@/lib/monitoring/status/hosts';
import { upgradePage } from '@/lib/operations/upgrade/queries';
import { Paging, pageList, pageNewest, pageOf } from '../paging';
import { type ApiRoute, route } from '../route';
import { Finding, named, Problem, Time } from '../schemas';

const Host = named(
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
    hostKey: z.string().optional(),
    clusters: z.array(z.object({ id: z.string(), name: z.string() })),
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
    findings: z.array(Finding),
    lastError: Problem.optional(),
  }),
);

const Package = z.object({
  id: z.string(),
  fileName: z.string(),
  version: z.string(),
  variant: z.string(),
  arch: z.string(),
  image: z.boolean().describe('True if the package is a container image instead of a zip file.'),
  sha256: z.string().optional(),
  createdAt: Time,
});

const Licence = z.object({
  id: z.string(),
  fileName: z.string(),
  client: z.string(),
  expiration: z.string(),
  maxNodes: z.number(),
  maxMemoryGb: z.number(),
  maxCores: z.number(),
});

const Upgrade = z.object({
  id: z.string(),
  state: z.string(),
  method: z.string(),
  from: z.string(),
  to: z.string(),
  runId: z.string(),
  rollbackRunId: z.string().optional(),
  createdAt: Time,
  createdBy: z.string(),
  endedAt: Time.optional(),
});

const hostView = (host: HostRow) => ({ ...host, unreachable: host.silent ?? false, checkedAt: host.factsAt });

const read = { method: 'GET', tag: 'Inventory', role: 'viewer' } as const;
const list = { ...read, on: 'any', query: Paging } as const;

export const inventoryRoutes: ApiRoute[] = [
  route({
    ...list,
    id: 'listHosts',
    path: '/hosts',
    summary: 'List hosts by name',
    response: pageOf(Host),
    handle: async ({ query, actor }) =>
      pageList((await hostsNow(actor.access)).map(hostView), query, ({ name }) => name),
  }),
  route({
    ...read,
    id: 'getHost',
    path: '/hosts/{hostId}',
    summary: 'Get a host',
    on: 'any',
    response: Host,
    async handle({ params, actor }) {
      const host = await hostNow(params.hostId, actor.access);
      if (!host) throw notVisible();
      return hostView(host);
    },
  }),
  route({
    ...list,
    id: 'listPackages',
    path: '/packages',
    summary: 'List DolphinDB packages and images, newest first',
    response: pageOf(Package),
    handle: async ({ query, actor }) => pageNewest(await listPackages(actor.access), query),
  }),
  route({
    ...list,
    id: 'listLicences',
    path: '/licences',
    summary: 'List licences',
    response: pageOf(Licence),
    handle: async ({ query, actor }) => pageList(await listLicences(actor.access), query, ({ id }) => id),
  }),
  route({
    ...read,
    id: 'listUpgrades',
    path: '/clusters/{clusterId}/upgrades',
    tag: 'Clusters',
    summary: 'List the last 50 upgrades of a cluster, newest first',
    query: Paging,
    response: pageOf(Upgrade),
    async handle({ params, query }) {
      const { open, past } = await upgradePage(params.clusterId);
      return pageNewest(open ? [open, ...past] : past, query);
    },
  }),
];
