import 'server-only';
import { z } from 'zod';
import { ConfirmAccountInput, confirmAccount } from '@/lib/cluster/installations/sessions/confirm-account';
import { RenewAccountInput } from '@/lib/cluster/installations/sessions/renew-account';
import {
  ClusterEnvironment,
  CreateDraftInput,
  OfCluster,
  UpdateDraftInput,
} from '@/lib/cluster/records/schemas';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import { createDraft } from '@/lib/operations/deploy/create-draft';
import { Fit, sizedSpec } from '@/lib/operations/deploy/file/check';
import { fixForCluster, recheckFailedHosts, requestPreCheck } from '@/lib/operations/deploy/pre-check';
import { hasHosts, updateDraft } from '@/lib/operations/deploy/update-draft';
import { deleteCluster } from '@/lib/operations/destroy/delete-cluster';
import { dependentBackups } from '@/lib/operations/shared/dependent-backups';
import { editedDraft, shownCluster } from '@/lib/operations/shared/mask-secrets';
import { db } from '@/lib/platform/db/client';
import { renewDeckAccount } from '@/lib/workspace/query/renew-deck-account';
import { invalidField } from '../parse';
import { request } from '../request';
import { Finding, named, Time } from '../schemas';
import { requireKnown } from './specs';

const Draft = named(
  'Draft',
  z.object({
    id: z.string(),
    name: z.string(),
    environment: ClusterEnvironment.optional(),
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

const Wizard = z
  .boolean()
  .optional()
  .describe('Lets Deck choose the licence, and the layout of a new draft, as it does in the console.');

const cluster = '/clusters/{clusterId}';
const write = { method: 'POST', tag: 'Deployment', role: 'operator' } as const;

export const drafts = {
  createDraft: request({
    ...write,
    path: '/clusters',
    summary: 'Create a draft of a cluster',
    description:
      'The draft gets a layout that fits its hosts, and the newest package. Give it a licence with `updateDraft`, then start the `deploy` operation with `until: "start"` and a `password`.',
    exempt: 'deck-only',
    input: CreateDraftInput.extend({ wizard: Wizard }),
    output: Draft,
    audit: 'cluster.create-draft',
    async run({ wizard, ...input }, actor) {
      await requireKnown(input);
      return createDraft(input, actor, { wizard });
    },
    forApi: (id) => shownCluster(id),
  }),
  getDraft: request({
    ...write,
    method: 'GET',
    role: 'viewer',
    path: `${cluster}/draft`,
    summary: 'Get the spec and account of a draft or cluster',
    input: z.object({
      secrets: z
        .literal('shown')
        .optional()
        .describe('Shows secret values to an operator, who can then send the spec back.'),
    }),
    output: Draft,
    run: ({ clusterId, secrets }, { role }) => editedDraft(clusterId, secrets ? role : 'viewer'),
  }),
  updateDraft: request({
    ...write,
    path: `${cluster}/draft`,
    summary: 'Change a draft, or a cluster’s name and Deck’s account',
    description:
      'Omitted fields stay as they are. After the deployment, only `name`, `consoleUser` and `consolePassword` can change.',
    on: 'deck',
    exempt: 'deck-only',
    input: UpdateDraftInput.omit({ id: true }).extend({ fit: Fit, wizard: Wizard }),
    output: Draft,
    audit: 'cluster.update-draft',
    async run({ clusterId, fit, wizard, ...change }, actor) {
      const stored = await shownCluster(clusterId);
      await requireKnown(change);
      const hosts = await db().host.findMany({
        where: { id: { in: change.hostIds ?? stored.hostList.map(({ id }) => id) } },
      });
      // An outdated spec gets the error that says so.
      if (change.spec && change.revision === stored.revision && !hasHosts(change.spec, hosts.map(forNodes)))
        invalidField(['spec', 'hosts'], {
          en: 'Must list the node addresses of the hosts in hostIds.',
          zh: '必须列出 hostIds 中各主机的节点地址。',
        });
      const { packageId, licenceId } = { ...stored, ...change };
      const licence =
        change.packageLicence && !change.licenceId
          ? { licencePackageId: packageId ?? undefined }
          : { licenceId: licenceId ?? undefined };
      if (change.spec && fit.length > 0) change.spec = await sizedSpec(change.spec, fit, licence, stored.id);
      return updateDraft({ ...change, id: clusterId }, actor, { wizard });
    },
    forApi: (_revision, { clusterId }) => shownCluster(clusterId),
  }),
  preCheckDraft: request({
    ...write,
    path: `${cluster}/pre-check`,
    summary: 'Check that a draft’s hosts can run its nodes and reach each other',
    on: 'deck',
    exempt: 'reads',
    output: z.object({
      findings: z.array(
        Finding.extend({ fix: z.string().optional().describe('Pass it to `fixDraftHost`.') }),
      ),
      tried: z.number().describe('Connections that were tried between the hosts.'),
      reached: z.number(),
      at: Time,
    }),
    async run({ clusterId }, actor) {
      await recheckFailedHosts(clusterId);
      return requestPreCheck(clusterId, actor);
    },
    forApi: (report) => report,
  }),
  fixDraftHost: request({
    ...write,
    path: `${cluster}/fix`,
    summary: 'Apply the fix that a pre-check offers for a host',
    // A fix changes the host for every cluster on it.
    on: 'deck',
    input: z.object({
      address: z.string().max(253).describe('The finding’s `host`.'),
      fix: z.string().max(60),
      joining: z
        .object({ hostId: z.string().max(64), ports: z.array(z.number().int().min(1).max(65_535)).max(500) })
        .optional()
        .describe('A host that is about to join the cluster, and the ports of its nodes.'),
    }),
    audit: 'host.fix',
    run: fixForCluster,
  }),
  deleteCluster: request({
    ...write,
    path: `${cluster}/delete`,
    summary: 'Remove a cluster or draft from Deck',
    description:
      'The nodes keep running, and the hosts keep their files. Backups stop: Deck forgets the cluster’s backup policies, restore points and drills.',
    on: 'deck',
    exempt: 'request',
    input: z.object({ confirm: z.string().max(200).describe('The cluster’s name.') }),
    audit: 'cluster.delete',
    async run({ clusterId, confirm }, actor) {
      const { id, name } = await shownCluster(clusterId);
      if (confirm !== name)
        invalidField(['confirm'], { en: 'Must be the cluster’s name.', zh: '必须为集群名称。' });
      await deleteCluster({ id, typed: confirm }, actor);
    },
  }),
  /** The backup policies and restore points that Deck forgets with a cluster. */
  getBackupsAtStake: request({
    method: 'GET',
    role: 'operator',
    input: OfCluster,
    run: ({ clusterId }) => dependentBackups(clusterId),
  }),
  confirmAccountAddresses: request({
    ...write,
    path: `${cluster}/account/confirm`,
    summary: 'Let Deck send its account’s password to new node addresses',
    role: 'administrator',
    exempt: 'first-aid',
    input: ConfirmAccountInput,
    audit: 'cluster.confirm-account',
    run: confirmAccount,
  }),
  renewAccountPassword: request({
    ...write,
    path: `${cluster}/account/password`,
    summary: 'Change the password of the DolphinDB account that Deck uses',
    input: RenewAccountInput,
    audit: 'cluster.change-password',
    run: (input, actor) => renewDeckAccount(input, actor),
  }),
};
