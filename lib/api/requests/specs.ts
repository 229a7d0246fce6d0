import 'server-only';
import { z } from 'zod';
import { OfCluster, type UpdateDraftInput } from '@/lib/cluster/records/schemas';
import { secretsIn } from '@/lib/core/config/secret-values';
import { download } from '@/lib/core/http/download';
import { specProblems } from '@/lib/core/topology/check';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { planChanges } from '@/lib/operations/apply/changes';
import { ChangesInput } from '@/lib/operations/apply/schemas';
import { checkDraft } from '@/lib/operations/deploy/check-draft';
import { CheckSpecInput, checkSpec } from '@/lib/operations/deploy/file/check';
import { CompareInput, compareCluster } from '@/lib/operations/deploy/file/compare';
import { exportCluster } from '@/lib/operations/deploy/file/export';
import { ClusterFile } from '@/lib/operations/deploy/file/schema';
import { deploy } from '@/lib/operations/deploy/operation';
import { planOf } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { planScript } from '@/lib/runs/script';
import { invalidField } from '../parse';
import { request } from '../request';
import { Finding, Text, Time } from '../schemas';

const Change = z.object({
  operation: z.string().describe('An operation, `resume` for a run, or `backup-schedule`.'),
  title: Text,
  input: z.record(z.string(), z.unknown()).optional().describe('Absent until it can be worked out.'),
  differences: z.array(
    z.object({ field: z.string(), wanted: z.string().optional(), actual: z.string().optional() }),
  ),
  removes: z.array(z.string()).optional().describe('The nodes and fields that it removes or reduces.'),
  dependent: z.boolean().optional().describe('An earlier change may resolve what blocks it now.'),
});

/** Names the field whose id or spec is wrong. */
export async function requireKnown({
  hostIds = [],
  packageId,
  licenceId,
  spec,
}: Partial<UpdateDraftInput>): Promise<void> {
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

export const specs = {
  checkSpec: request({
    ...write,
    path: '/specs/check',
    summary: 'Check a cluster spec without storing it',
    exempt: 'reads',
    input: CheckSpecInput,
    output: z.object({
      installDir: z.string(),
      findings: z.array(Finding.extend({ field: z.string().optional() })),
    }),
    async run(input) {
      await requireKnown(input);
      return checkSpec(input);
    },
  }),
  /** Checks a spec that is being typed. */
  lintDraft: request({
    method: 'POST',
    role: 'operator',
    // The spec may name any host.
    on: 'deck',
    exempt: 'reads',
    input: OfCluster.extend({ spec: ClusterSpec }),
    run: ({ clusterId, spec }) => checkDraft(clusterId, spec),
  }),
  compareCluster: request({
    ...write,
    path: `${cluster}/compare`,
    summary: 'Compare a cluster or draft with a spec',
    exempt: 'reads',
    input: CompareInput,
    output: z.object({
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
    run: ({ clusterId, ...wanted }, actor) => compareCluster(clusterId, wanted, actor),
  }),
  planClusterChanges: request({
    ...write,
    path: '/clusters/{clusterId}/changes',
    summary: 'List the operations that would make a cluster match a spec',
    description: 'This call changes nothing. "deck apply" starts the first operation, and then asks again.',
    exempt: 'reads',
    input: ChangesInput,
    output: z.object({
      changes: z.array(Change),
      findings: z.array(Finding.extend({ field: z.string().optional() })),
      waitFor: z.string().optional().describe('A run that must end first.'),
      role: z.string().describe('The token’s role on this cluster.'),
    }),
    async run({ clusterId, ...wanted }, { role }) {
      await requireKnown({ spec: wanted.spec, packageId: wanted.package?.id, licenceId: wanted.licence?.id });
      return { ...(await planChanges(clusterId, wanted)), role };
    },
  }),
  exportCluster: request({
    ...write,
    method: 'GET',
    path: `${cluster}/export`,
    summary: 'Get a cluster’s file for "deck deploy", without secrets',
    output: z.object({
      file: ClusterFile,
      notes: z.array(Text).describe('What the file does not reproduce.'),
    }),
    run: ({ clusterId }, { access }) => exportCluster(clusterId, Boolean(access.deck)),
  }),
  /** `declined` lists the options that are off, separated by commas. */
  downloadDeployScript: request({
    method: 'GET',
    role: 'operator',
    download: 'text/x-shellscript',
    input: OfCluster.extend({ until: z.string().optional(), declined: z.string().optional() }),
    async run({ declined, ...target }) {
      const names = declined?.split(',').filter(Boolean);
      const options = names && Object.fromEntries(names.map((name) => [name, false]));
      const plan = await planOf(deploy, deploy.input.parse({ ...target, options }));
      return download('deploy.sh', 'text/x-shellscript', planScript(plan));
    },
  }),
};
