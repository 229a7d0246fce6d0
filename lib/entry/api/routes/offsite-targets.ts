import 'server-only';
import { z } from 'zod';
import { saying } from '@/lib/core/input/rule';
import type { Actor } from '@/lib/platform/audit/write';
import { scanTarget } from '@/lib/table-backups/offsite-storage/copies';
import { testTarget } from '@/lib/table-backups/offsite-storage/open-store';
import { Location, TargetInput } from '@/lib/table-backups/offsite-storage/schemas';
import {
  deleteTarget,
  listTargetNames,
  listTargets,
  saveTarget,
} from '@/lib/table-backups/offsite-storage/targets';
import { changesOf } from '../changes';
import { existingCluster } from '../existing-cluster';
import { byId, requireClusterIds } from '../lookups';
import { Paging, pageList, pageOf } from '../paging';
import { type ApiRoute, command, route } from '../route';
import { named, Text } from '../schemas';

const Target = named(
  'OffsiteTarget',
  z.object({
    id: z.string(),
    name: z.string(),
    location: Location,
    address: z.string(),
    copies: z.number(),
    isEncrypted: z.boolean(),
    rateLimit: z.number().nullable(),
    clusterIds: z.array(z.string()).nullable(),
  }),
);

const { shape } = TargetInput;
const Fields = TargetInput.omit({ id: true }).extend({
  secretKey: shape.secretKey.describe('The secret key for S3. Send it again when you change the endpoint.'),
  encryptionKey: shape.encryptionKey.describe(
    'A key from `age-keygen` that you have stored outside Deck, which never returns it. Null leaves the copies unencrypted.',
  ),
  rateLimit: shape.rateLimit.describe('In MB/s, or null for no limit.'),
  clusterIds: shape.clusterIds.describe('The clusters that may use the target, or null for all.'),
});

/** A new target is unencrypted, or open to all clusters, only by an explicit null. */
const NewTarget = Fields.extend({
  encryptionKey: Fields.shape.encryptionKey.nonoptional(
    saying({
      en: 'Give a key from age-keygen that you have stored outside Deck, or null to leave the copies unencrypted.',
      zh: '请提供由 age-keygen 生成并已在 Deck 之外保存的密钥；如不加密副本，请设为 null。',
    }),
  ),
  clusterIds: Fields.shape.clusterIds.nonoptional(
    saying({
      en: 'List the clusters that may use the target, or give null to allow all.',
      zh: '请列出可以使用该目标的集群；如允许所有集群，请设为 null。',
    }),
  ),
});

const Tested = z.object({ warnings: z.array(Text) });

const targetOf = async (id: string) => byId(await listTargets(), id);

async function changed(id: string, changes: Partial<TargetInput>): Promise<TargetInput> {
  const { name, location } = await targetOf(id);
  return { id, name, location, ...changes };
}

async function save(input: TargetInput, actor: Actor): Promise<z.input<typeof Target>> {
  // The id of a removed cluster may stay.
  const before = input.id ? (await targetOf(input.id)).clusterIds : null;
  await requireClusterIds(['clusterIds'], input.clusterIds?.filter((id) => !before?.includes(id)) ?? []);
  return targetOf(await saveTarget(input, actor));
}

const UNTESTED =
  'Deck saves the target without testing it. First send the same body to this path with `/test` added.';

const path = '/offsite-targets';
const read = { method: 'GET', tag: 'Backups', role: 'administrator' } as const;
const write = { ...read, method: 'POST', exempt: 'deck-only' } as const;

export const offsiteTargetRoutes: ApiRoute[] = [
  route({
    ...read,
    id: 'listOffsiteTargets',
    path,
    summary: 'List off-site targets by name',
    query: Paging,
    response: pageOf(Target),
    handle: async ({ query }) => pageList(await listTargets(), query, ({ name }) => name),
  }),
  route({
    ...read,
    id: 'listClusterOffsiteTargets',
    path: `/clusters/{clusterId}${path}`,
    summary: 'List the off-site targets that a cluster may use',
    query: Paging,
    response: pageOf(Target.pick({ id: true, name: true })),
    handle: async ({ params, query }) =>
      pageList(await listTargetNames(await existingCluster(params)), query, ({ name }) => name),
  }),
  route({
    ...read,
    id: 'getOffsiteTarget',
    path: `${path}/{targetId}`,
    summary: 'Get an off-site target',
    response: Target,
    handle: ({ params }) => targetOf(params.targetId),
  }),
  route({
    ...write,
    id: 'createOffsiteTarget',
    path,
    summary: 'Add an off-site target',
    description: UNTESTED,
    actions: ['saveOffsiteTargetAction'],
    body: NewTarget,
    response: Target,
    handle: ({ body, actor }) => save(body, actor),
  }),
  route({
    ...write,
    id: 'updateOffsiteTarget',
    path: `${path}/{targetId}`,
    summary: 'Change an off-site target',
    description: UNTESTED,
    actions: ['saveOffsiteTargetAction'],
    body: changesOf(Fields),
    response: Target,
    handle: async ({ params, body, actor }) => save(await changed(params.targetId, body), actor),
  }),
  route({
    ...write,
    id: 'testNewOffsiteTarget',
    path: `${path}/test`,
    summary: 'Test an off-site target without saving it',
    actions: ['testOffsiteTargetAction'],
    body: Fields,
    response: Tested,
    handle: async ({ body, actor }) => ({ warnings: await testTarget(body, actor) }),
  }),
  route({
    ...write,
    id: 'testOffsiteTarget',
    path: `${path}/{targetId}/test`,
    summary: 'Test a saved off-site target, optionally with changes that are not saved',
    actions: ['testOffsiteTargetAction'],
    body: changesOf(Fields),
    response: Tested,
    handle: async ({ params, body, actor }) => ({
      warnings: await testTarget(await changed(params.targetId, body), actor),
    }),
  }),
  route({
    ...write,
    id: 'scanOffsiteTarget',
    path: `${path}/{targetId}/scan`,
    summary: 'Find the copies in an off-site target',
    actions: ['scanOffsiteTargetAction'],
    response: z.object({
      found: z.number(),
      unreadable: z.array(z.object({ path: z.string(), message: Text, seen: z.string() })),
    }),
    handle: ({ params, actor }) => scanTarget({ id: params.targetId }, actor),
  }),
  command({
    ...write,
    id: 'deleteOffsiteTarget',
    path: `${path}/{targetId}/delete`,
    summary: 'Remove an off-site target and keep its files',
    actions: ['deleteOffsiteTargetAction'],
    handle: ({ params, actor }) => deleteTarget({ id: params.targetId }, actor),
  }),
];
