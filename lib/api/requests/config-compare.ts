import 'server-only';
import { z } from 'zod';
import { clusterPlugins } from '@/lib/cluster/plugins/inventory';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { can, requireOn } from '@/lib/core/access/access';
import type { RoleName } from '@/lib/core/access/roles';
import type { ConfigChange } from '@/lib/core/config/document';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { compareClusters, ROLES, type Side } from '@/lib/operations/configure/compare/compare';
import { promotedDocuments } from '@/lib/operations/configure/compare/promote';
import { type Lock, lockWords } from '@/lib/operations/configure/compare/words';
import { shownConfig } from '@/lib/operations/shared/mask-secrets';
import { request } from '../request';
import { Text } from '../schemas';
import { Change, localeOf } from './config-repair';

const Source = z.object({
  sourceClusterId: z
    .string()
    .min(1)
    .max(100)
    .describe('The other cluster. You need at least the Viewer role on it.'),
});

const Held = z.array(
  z.object({
    value: z.string().optional().describe('Absent if the parameter is not set, or the plugin is missing.'),
    nodes: z.array(z.string()),
  }),
);

const Comparison = z.object({
  source: z.string().describe('The name of the other cluster.'),
  target: z.string().describe('The name of the cluster in the path.'),
  differences: z.array(
    z.object({
      kind: z.enum(['version', 'plugin', 'parameter']),
      name: z.string(),
      role: z
        .enum(ROLES)
        .optional()
        .describe('Of a parameter. Against a cluster, a standalone server is `controller` and `datanode`.'),
      default: z.string().optional(),
      source: Held,
      target: Held,
      locked: z
        .enum(Object.keys(lockWords) as Lock[])
        .optional()
        .describe('Why the parameter cannot be promoted.'),
    }),
  ),
  problems: z.array(Text).describe('Config files that could not be read. Their stored copies were compared.'),
  notes: z.array(Text).describe('What was not compared.'),
});
export type Comparison = z.infer<typeof Comparison>;

async function readSide(id: string, reader: RoleName): Promise<Side> {
  const config = await shownConfig(id, reader, { fresh: true });
  const cluster = await resolveCluster(id);
  const side = { name: cluster.name, config, dirs: cluster.installations.map(({ dir }) => dir) };
  return { ...side, plugins: await clusterPlugins(cluster, config) };
}

const maskedSecrets = {
  en: 'The values of secrets are not compared, because that needs the Operator role on both clusters.',
  zh: '未比较机密信息的值：这需要对两个集群都具有“操作员”角色。',
};

export const configCompare = {
  compareConfig: request({
    method: 'GET',
    path: '/clusters/{clusterId}/config/compare',
    tag: 'Configuration',
    summary: 'Compare the parameters, versions and plugins with those of another cluster',
    description: 'Addresses, aliases and line order are ignored. Secrets are masked for every role.',
    role: 'viewer',
    subjects: ['config', 'runs'],
    input: Source,
    output: Comparison,
    async run({ clusterId, sourceClusterId }, { access }) {
      requireOn(access, 'viewer', sourceClusterId);
      // Otherwise an operator of one cluster could test guesses at the other's secrets.
      const seesSecrets = [clusterId, sourceClusterId].every((id) => can(access, 'operator', id));
      const read = (id: string): Promise<Side> => readSide(id, seesSecrets ? 'operator' : 'viewer');
      const [source, target] = await Promise.all([read(sourceClusterId), read(clusterId)]);
      const found = compareClusters(source, target);
      const isMasked = [source, target].every(({ config }) => config.documents.some(({ hidden }) => hidden));
      const notes = isMasked ? [...found.notes, maskedSecrets] : found.notes;
      return { source: source.name, target: target.name, ...found, notes };
    },
  }),
  reviewPromotion: request({
    method: 'POST',
    path: '/clusters/{clusterId}/config/review-promote',
    tag: 'Configuration',
    summary: 'Get the change that would take parameters from another cluster',
    role: 'operator',
    exempt: 'reads',
    input: Source.extend({
      parameters: z
        .array(z.object({ role: z.enum(ROLES), name: z.string().min(1).max(300) }))
        .min(1)
        .max(2000)
        .describe('Differences from the comparison that are not `locked`.'),
    }),
    output: z.object({ input: Change }),
    async run({ clusterId, sourceClusterId, parameters }, actor): Promise<ConfigChange> {
      requireOn(actor.access, 'viewer', sourceClusterId);
      const [source, target] = await Promise.all([
        readSide(sourceClusterId, 'viewer'),
        readSide(clusterId, actor.role),
      ]);
      const note = {
        en: `Promote from ${source.name} to ${target.name}`,
        zh: `从 ${source.name} 同步到 ${target.name}`,
      }[await localeOf(actor)];
      return { clusterId, documents: promotedDocuments(source, target, parameters), note, restart: 'later' };
    },
    forApi: (input) => ({ input: hideSecrets(input) }),
  }),
};
