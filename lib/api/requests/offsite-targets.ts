import 'server-only';
import { z } from 'zod';
import { versionOf } from '@/lib/core/changes/versions';
import { saying } from '@/lib/core/input/rule';
import type { Actor } from '@/lib/platform/audit/write';
import { scanTarget } from '@/lib/table-backups/offsite-storage/copies';
import { testTarget } from '@/lib/table-backups/offsite-storage/open-store';
import { savedTarget } from '@/lib/table-backups/offsite-storage/saved-target';
import { Location, TargetInput, type TargetRow } from '@/lib/table-backups/offsite-storage/schemas';
import {
  deleteTarget,
  listTargetNames,
  listTargets,
  saveTarget,
} from '@/lib/table-backups/offsite-storage/targets';
import { changesOf } from '../changes';
import { byId, requireClusterIds } from '../lookups';
import { Paging, pageList, pageOf } from '../paging';
import { request } from '../request';
import { named, Text, Version } from '../schemas';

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
    version: Version,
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

const viewOf = (row: TargetRow) => ({ ...row, version: versionOf(savedTarget(row)) });

const targetOf = async (id: string) => viewOf(byId(await listTargets(), id));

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
const test = { ...read, method: 'POST', exempt: 'deck-only', audit: 'offsite-target.test' } as const;
const write = { ...read, method: 'POST', exempt: 'deck-only' } as const;

export const offsiteTargets = {
  listOffsiteTargets: request({
    ...read,
    path,
    summary: 'List off-site targets by name',
    input: Paging,
    output: pageOf(Target),
    run: async (paging) => pageList((await listTargets()).map(viewOf), paging, ({ name }) => name),
  }),
  listClusterOffsiteTargets: request({
    ...read,
    path: `/clusters/{clusterId}${path}`,
    summary: 'List the off-site targets that a cluster may use',
    input: Paging,
    output: pageOf(Target.pick({ id: true, name: true })),
    run: async ({ clusterId, ...paging }) =>
      pageList(await listTargetNames(clusterId), paging, ({ name }) => name),
  }),
  getOffsiteTarget: request({
    ...read,
    path: `${path}/{targetId}`,
    summary: 'Get an off-site target',
    output: Target,
    run: ({ targetId }) => targetOf(targetId),
  }),
  createOffsiteTarget: request({
    ...write,
    path,
    summary: 'Add an off-site target',
    description: UNTESTED,
    audit: 'offsite-target.create',
    input: NewTarget,
    output: Target,
    run: save,
  }),
  updateOffsiteTarget: request({
    ...write,
    path: `${path}/{targetId}`,
    summary: 'Change an off-site target',
    description: UNTESTED,
    audit: 'offsite-target.update',
    input: changesOf(Fields),
    output: Target,
    replaces: async ({ targetId }) => savedTarget(await targetOf(targetId)),
    run: async ({ targetId, ...changes }, actor) => save(await changed(targetId, changes), actor),
  }),
  testNewOffsiteTarget: request({
    ...test,
    path: `${path}/test`,
    summary: 'Test an off-site target without saving it',
    input: Fields,
    output: Tested,
    run: async (target, actor) => ({ warnings: await testTarget(target, actor) }),
  }),
  testOffsiteTarget: request({
    ...test,
    path: `${path}/{targetId}/test`,
    summary: 'Test a saved off-site target, optionally with changes that are not saved',
    input: changesOf(Fields),
    output: Tested,
    run: async ({ targetId, ...changes }, actor) => ({
      warnings: await testTarget(await changed(targetId, changes), actor),
    }),
  }),
  scanOffsiteTarget: request({
    ...write,
    path: `${path}/{targetId}/scan`,
    summary: 'Find the copies in an off-site target',
    audit: 'offsite-target.scan',
    output: z.object({
      found: z.number(),
      unreadable: z.array(z.object({ path: z.string(), message: Text, seen: z.string() })),
    }),
    run: ({ targetId }, actor) => scanTarget({ id: targetId }, actor),
  }),
  deleteOffsiteTarget: request({
    ...write,
    path: `${path}/{targetId}/delete`,
    summary: 'Remove an off-site target and keep its files',
    audit: 'offsite-target.delete',
    run: ({ targetId }, actor) => deleteTarget({ id: targetId }, actor),
  }),
};
