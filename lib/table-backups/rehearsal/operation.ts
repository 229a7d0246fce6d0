import 'server-only';
import { z } from 'zod';
import { pathsOf } from '@/lib/cluster/installations/paths';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import type { Operation } from '@/lib/operations/operation';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { unseenNodeFindings, unseenNodes } from '@/lib/operations/replicas/health/unseen-nodes';
import { harmless } from '@/lib/operations/review/words';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { to } from '@/lib/runs/result';
import { onRestoreNode } from '@/lib/table-backups/restore/source';
import { policiesOf } from '@/lib/table-backups/restore-points/store';
import { rehearseAction } from './action';
import type { RehearseArgs } from './args';
import { rehearsalNote, rehearsalStage } from './gate';

const Input = z.object({ clusterId: z.string().max(64) });

interface Facts {
  blockers: Finding[];
  args?: RehearseArgs;
}

/** Prefers the node and the directory of a policy, because real backups use those. */
async function gatherFacts(cluster: ResolvedCluster): Promise<Facts> {
  const storage = storageOf(cluster);
  const blockers = unseenNodeFindings(await unseenNodes(storage));
  const policies = await policiesOf(cluster.id);
  const policyOn = (alias: string) => policies.find(({ nodeAlias }) => nodeAlias === alias);
  const node = storage.dataNodes.find(({ alias }) => policyOn(alias)) ?? storage.dataNodes[0];
  if (!node || blockers.length > 0) return { blockers };
  const { number } = await onRestoreNode(cluster.id, node, (session) => version(session));
  const directory = policyOn(node.alias)?.directory ?? pathsOf(node).data;
  return { blockers, args: { node, directory, version: number, restores: [], requested: true } };
}

/** Repeats the rehearsal at a user's request. */
export const rehearse: Operation<z.infer<typeof Input>, Facts> = {
  kind: 'rehearse',
  policy: {
    effect: 'none',
    resumeAfter: ['none', 'start-stop'],
  },
  help: {
    summary: { en: 'Rehearse backup and restore on scratch databases', zh: '在临时数据库上预演备份和恢复' },
    notes: 'The result is in the compatibility report.',
  },
  example: {},
  outcome: {
    changes: {
      en: 'Deck backs up and restores scratch databases, then drops them.',
      zh: 'Deck 对临时数据库执行备份和恢复，随后将其删除。',
    },
    back: harmless,
  },
  clientEffect: 'from-plan',
  result: { text: { en: 'The backup rehearsal is complete.', zh: '备份预演已完成。' }, links: [to.drills] },
  family: 'none',
  actions: [rehearseAction],
  input: Input,
  title: ({ cluster: { name } }) => ({
    en: `Rehearse backup and restore on ${name}`,
    zh: `在 ${name} 上预演备份与恢复`,
  }),
  gatherFacts,
  validate: ({ facts }) => [...facts.blockers, rehearsalNote],
  plan: ({ facts: { args } }) => (args ? [rehearsalStage(args)] : []),
};
