import 'server-only';
import { z } from 'zod';
import { ConfirmAccountInput, confirmAccount } from '@/lib/cluster/installations/sessions/confirm-account';
import { RenewAccountInput } from '@/lib/cluster/installations/sessions/renew-account';
import { CreateDraftInput, UpdateDraftInput } from '@/lib/cluster/records/schemas';
import { secretsIn } from '@/lib/core/config/secret-values';
import { specProblems } from '@/lib/core/topology/check';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import { createDraft } from '@/lib/operations/deploy/create-draft';
import { CheckSpecInput, checkSpec, Fit, sizedSpec } from '@/lib/operations/deploy/file/check';
import { CompareInput, compareCluster } from '@/lib/operations/deploy/file/compare';
import { exportCluster } from '@/lib/operations/deploy/file/export';
import { ClusterFile } from '@/lib/operations/deploy/file/schema';
import { fixForCluster, requestPreCheck } from '@/lib/operations/deploy/pre-check';
import { hasHosts, updateDraft } from '@/lib/operations/deploy/update-draft';
import { deleteCluster } from '@/lib/operations/destroy/delete-cluster';
import { editedDraft, shownCluster } from '@/lib/operations/shared/mask-secrets';
import { db } from '@/lib/platform/db/client';
import { renewDeckAccount } from '@/lib/workspace/query/renew-deck-account';
import { existingCluster } from '../existing-cluster';
import { invalidField } from '../parse';
import { type ApiRoute, command, route } from '../route';
import { Finding, named, Text, Time } from '../schemas';

const Draft = named(
  'Draft',
  z.object({
    id: z.string(),
    name: z.string(),
    deployed: z.boolean(),
    revision: z
      .number()
      .describe('Send it with a change, which fails if someone else has changed the draft since.'),
    spec: ClusterSpec.describe('Secret values are `***`, unless you ask for them.'),
    installDir: z.string(),
    packageId: z.string().optional(),
    licenceId: z.string().optional(),
    hostList: z.array(z.object({ id: z.string(), name: z.string(), address: z.string() })),
    consoleUser: z.string().describe('The DolphinDB account that Deck uses.'),
    unconfirmed: z
      .array(z.string())
      .describe('The addresses to which Deck may not send that account’s password yet.'),
  }),
);
export type Draft = z.infer<typeof Draft>;

const Change = UpdateDraftInput.omit({ id: true }).extend({ fit: Fit });

/** The wizard offers only what exists, but a script can send anything. */
export async function requireKnown({
  hostIds = [],
  packageId,
  licenceId,
  spec,
}: Partial<z.infer<typeof Change>>): Promise<void> {
  if ((await db().host.count({ where: { id: { in: hostIds } } })) < hostIds.length)
    invalidField(['hostIds'], {
      en: 'Use ids from /hosts, each only once.',
      zh: '请使用 /hosts 中的 ID，且不要重复。',
    });
  if (typeof packageId === 'string' && !(await db().package.count({ where: { id: packageId } })))
    invalidField(['packageId'], { en: 'Use an id from /packages.', zh: '请使用 /packages 中的 ID。' });
  if (typeof licenceId === 'string' && !(await db().licence.count({ where: { id: licenceId } })))
    invalidField(['licenceId'], { en: 'Use an id from /licences.', zh: '请使用 /licences 中的 ID。' });
  if (!spec) return;
  const secrets = secretsIn(spec);
  if (secrets.includes('***'))
    invalidField(['spec'], {
      en: 'Replace each *** with the secret’s value, or read the draft with ?secrets=shown.',
      zh: '请将每个 *** 替换为机密的实际值，或使用 ?secrets=shown 读取草稿。',
    });
  const [problem] = specProblems(spec);
  if (problem)
    invalidField(['spec', problem.path], (secrets.length > 0 && problem.withoutValue) || problem.text);
}

const cluster = '/clusters/{clusterId}';
const write = { method: 'POST', tag: 'Deployment', role: 'operator' } as const;

export const draftRoutes: ApiRoute[] = [
  route({
    ...write,
    id: 'createDraft',
    path: '/clusters',
    summary: 'Create a draft of a cluster',
    description:
      'The draft gets a layout that fits its hosts, and the newest package. Give it a licence with `updateDraft`, then start the `deploy` operation with `until: "start"` and a `password`.',
    exempt: 'deck-only',
    actions: ['createDraftAction'],
    body: CreateDraftInput,
    response: Draft,
    async handle({ body, actor }) {
      await requireKnown(body);
      return shownCluster(await createDraft(body, actor));
    },
  }),
  route({
    ...write,
    id: 'checkSpec',
    path: '/specs/check',
    summary: 'Check a cluster spec without storing it',
    exempt: 'reads',
    body: CheckSpecInput,
    response: z.object({
      installDir: z.string(),
      findings: z.array(Finding.extend({ field: z.string().optional() })),
    }),
    async handle({ body }) {
      await requireKnown(body);
      return checkSpec(body);
    },
  }),
  route({
    ...write,
    method: 'GET',
    role: 'viewer',
    id: 'getDraft',
    path: `${cluster}/draft`,
    summary: 'Get the spec and account of a draft or cluster',
    query: z.object({
      secrets: z
        .literal('shown')
        .optional()
        .describe('Shows secret values to an operator, who can then send the spec back.'),
    }),
    response: Draft,
    handle: ({ params, query, actor }) =>
      editedDraft(params.clusterId, query.secrets ? actor.role : 'viewer'),
  }),
  route({
    ...write,
    id: 'updateDraft',
    path: `${cluster}/draft`,
    summary: 'Change a draft, or a cluster’s name and Deck’s account',
    description:
      'Omitted fields stay as they are. After the deployment, only `name`, `consoleUser` and `consolePassword` can change.',
    on: 'deck',
    exempt: 'deck-only',
    actions: ['updateDraftAction'],
    body: Change,
    response: Draft,
    async handle({ params, body: { fit, ...change }, actor }) {
      const stored = await shownCluster(params.clusterId);
      await requireKnown(change);
      const hosts = await db().host.findMany({
        where: { id: { in: change.hostIds ?? stored.hostList.map(({ id }) => id) } },
      });
      if (change.spec && !hasHosts(change.spec, hosts.map(forNodes)))
        invalidField(['spec', 'hosts'], {
          en: 'Must list the node addresses of the hosts in hostIds.',
          zh: '必须列出 hostIds 中各主机的节点地址。',
        });
      const { packageId, licenceId } = { ...stored, ...change };
      const licence =
        change.packageLicence && !change.licenceId
          ? { licencePackageId: packageId ?? undefined }
          : { licenceId: licenceId ?? undefined };
      if (change.spec) change.spec = await sizedSpec(change.spec, fit, licence, stored.id);
      await updateDraft({ ...change, id: stored.id }, actor);
      return shownCluster(stored.id);
    },
  }),
  route({
    ...write,
    id: 'preCheckDraft',
    path: `${cluster}/pre-check`,
    summary: 'Check that a draft’s hosts can run its nodes and reach each other',
    on: 'deck',
    exempt: 'reads',
    actions: ['preCheckAction'],
    response: z.object({
      findings: z.array(
        Finding.extend({ fix: z.string().optional().describe('Pass it to `fixDraftHost`.') }),
      ),
      tried: z.number().describe('Connections that were tried between the hosts.'),
      reached: z.number(),
      at: Time,
    }),
    handle: async ({ params, actor }) => requestPreCheck(await existingCluster(params), actor),
  }),
  command({
    ...write,
    id: 'fixDraftHost',
    path: `${cluster}/fix`,
    summary: 'Apply the fix that a pre-check offers for a host',
    on: 'deck',
    actions: ['fixAction'],
    body: z.object({
      address: z.string().max(253).describe('The finding’s `host`.'),
      fix: z.string().max(60),
      joining: z
        .object({ hostId: z.string().max(64), ports: z.array(z.number().int().min(1).max(65_535)).max(500) })
        .optional()
        .describe('A host that is about to join the cluster, and the ports of its nodes.'),
    }),
    handle: async ({ params, body, actor }) =>
      fixForCluster({ ...body, clusterId: await existingCluster(params) }, actor),
  }),
  command({
    ...write,
    id: 'deleteCluster',
    path: `${cluster}/delete`,
    summary: 'Remove a cluster or draft from Deck',
    description:
      'The nodes keep running, and the hosts keep their files. Backups stop: Deck forgets the cluster’s backup policies, restore points and drills.',
    on: 'deck',
    exempt: 'request',
    actions: ['deleteClusterAction'],
    body: z.object({ confirm: z.string().max(200).describe('The cluster’s name.') }),
    async handle({ params, body, actor }) {
      const { id, name } = await shownCluster(params.clusterId);
      if (body.confirm !== name)
        invalidField(['confirm'], { en: 'Must be the cluster’s name.', zh: '必须为集群名称。' });
      await deleteCluster({ id, typed: body.confirm }, actor);
    },
  }),
  command({
    ...write,
    id: 'confirmAccountAddresses',
    path: `${cluster}/account/confirm`,
    summary: 'Let Deck send its account’s password to new node addresses',
    role: 'administrator',
    exempt: 'first-aid',
    actions: ['confirmAccountAction'],
    body: ConfirmAccountInput.omit({ clusterId: true }),
    handle: async ({ params, body, actor }) =>
      confirmAccount({ ...body, clusterId: await existingCluster(params) }, actor),
  }),
  command({
    ...write,
    id: 'renewAccountPassword',
    path: `${cluster}/account/password`,
    summary: 'Change the password of the DolphinDB account that Deck uses',
    actions: ['renewAccountAction'],
    body: RenewAccountInput.omit({ clusterId: true }),
    handle: async ({ params, body, actor }) =>
      renewDeckAccount({ ...body, clusterId: await existingCluster(params) }, actor),
  }),
  route({
    ...write,
    id: 'compareCluster',
    path: `${cluster}/compare`,
    summary: 'Compare a cluster or draft with a spec',
    exempt: 'reads',
    body: CompareInput,
    response: z.object({
      at: Time,
      differences: z.array(
        z.object({ field: z.string(), wanted: z.string().optional(), actual: z.string().optional() }),
      ),
      drift: z.array(z.string()).describe('Config entries that were edited outside Deck.'),
      unchecked: z.array(Text),
      createdBy: z.string(),
      own: z.boolean().describe('A token of the same user created it.'),
      lastRun: z
        .object({
          id: z.string(),
          current: z.boolean().describe('Its plan deploys the whole draft as it is now.'),
        })
        .optional()
        .describe('The newest deployment run.'),
    }),
    handle: ({ params, body, actor }) => compareCluster(params.clusterId, body, actor),
  }),
  route({
    ...write,
    method: 'GET',
    id: 'exportCluster',
    path: `${cluster}/export`,
    summary: 'Get a cluster’s file for "deck deploy", without secrets',
    response: z.object({
      file: ClusterFile,
      notes: z.array(Text).describe('What the file does not reproduce.'),
    }),
    handle: ({ params, actor }) => exportCluster(params.clusterId, Boolean(actor.access.deck)),
  }),
];
