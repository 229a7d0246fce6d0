import 'server-only';
import { z } from 'zod';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { configView } from '@/lib/cluster/revisions/view';
import type { ConfigChange } from '@/lib/core/config/document';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { to } from '@/lib/runs/result';
import type { ReviewContext } from '@/lib/runs/review-context';
import { inspectContainers } from '@/lib/safety/next-start/containers/inspect';
import { type Facts as ConfigFacts, configure, gatherConfigFacts } from '../configure/operation';
import type { Case, Operation } from '../operation';
import { copyContainerData, mountContainerData } from './actions';
import { repairFindings } from './findings';
import { type Occupied, withMovedPaths } from './moves';
import { repairStages } from './plan';
import { composeProblem, isSeen } from './problems';

const Input = z.object({ clusterId: z.string().max(64) });
type Input = z.infer<typeof Input>;

interface Facts {
  containers: Occupied[];
  unreachable: Finding[];
  /** The change of the parameters whose paths cannot be mounted. */
  config?: { input: ConfigChange; facts: ConfigFacts } | undefined;
}

async function configChange(
  cluster: ResolvedCluster,
  containers: Occupied[],
  context: ReviewContext,
): Promise<Facts['config']> {
  if (containers.every(({ inside }) => inside.length === 0)) return undefined;
  const view = await configView(cluster.id, { fresh: true });
  const documents = view.documents.flatMap((document) => {
    const text = withMovedPaths(document, containers);
    return text === document.text ? [] : [{ key: document.key, text, baseHash: document.hash }];
  });
  if (documents.length === 0) return undefined;
  const input: ConfigChange = { clusterId: cluster.id, documents, note: '', restart: 'later' };
  const facts = await gatherConfigFacts(cluster, input, context);
  // The copy checks its destinations itself. Controllers start before the revision is recorded, but with its values.
  const marked = facts.marked.filter((alias) => !containers.some(({ node }) => node.alias === alias));
  return { input, facts: { ...facts, used: [], marked } };
}

async function gatherFacts(
  cluster: ResolvedCluster,
  _input: unknown,
  context: ReviewContext,
): Promise<Facts> {
  const all = cluster.containerized ? await inspectContainers(cluster.id) : [];
  const containers = all.filter(isSeen).map((each) => ({
    ...each,
    nodes: cluster.installations.find(({ agent }) => agent?.alias === each.node.alias)?.nodes ?? [],
  }));
  const unreachable = all.flatMap((each) =>
    isSeen(each) ? [] : [{ ...findingOf(each.unreachable), alias: each.node.alias, host: each.node.address }],
  );
  return { containers, unreachable, config: await configChange(cluster, containers, context) };
}

const needsLeader = finding.error('CONTAINER-REPAIR-LEADER', {
  en: 'A path in cluster.cfg must change, and only running controllers can save that file.',
  zh: '需要修改 cluster.cfg 中的路径，而该文件只能由运行中的控制节点保存。',
  remedy: {
    en: 'Start the controllers in Deck, which keeps the data in the containers. Then try again.',
    zh: '请在 Deck 中启动控制节点（容器中的数据会保留），然后重试。',
  },
});

function validate(it: Case<Input, Facts>): Finding[] {
  const { containers, unreachable, config } = it.facts;
  const changesShared = config?.input.documents.some(({ key }) => key === 'cluster.cfg');
  const isUnread = config?.facts.view.documents.some(
    ({ key, source }) => key === 'cluster.cfg' && source === 'stored',
  );
  return [
    // The nodes of a host that was left out would get the new path without their data.
    ...unreachable.map((each): Finding => (changesShared ? each : { ...each, severity: 'warning' })),
    ...containers.flatMap(({ node, error }) => (error ? [composeProblem(node, error)] : [])),
    ...repairFindings(containers),
    ...(it.cluster.spec.ha && changesShared && isUnread ? [needsLeader] : []),
    ...(config ? configure.validate({ ...it, ...config }) : []),
  ];
}

/** Moves node data that exists only inside containers to their hosts. */
export const containerRepair: Operation<Input, Facts> = {
  kind: 'container-repair',
  policy: { effect: 'change', resumeAfter: ['none', 'start-stop', 'files'] },
  help: {
    summary: {
      en: 'Move node data from inside containers to their hosts',
      zh: '将容器内的节点数据移到主机上',
    },
    notes: 'Stops the affected nodes for the copy. A parameter whose path cannot be mounted gets a new path.',
  },
  example: {},
  outcome: {
    changes: {
      en: 'Data moves from inside the containers to their hosts, and the containers are replaced.',
      zh: '将容器内的数据移到主机上，并替换容器。',
    },
    back: { en: 'Deck does not move the data back.', zh: 'Deck 不会将数据移回容器。' },
  },
  clientEffect: 'from-plan',
  result: { text: { en: 'The containers are repaired.', zh: '容器已修复。' }, links: [to.overview] },
  family: 'startStop',
  actions: [copyContainerData, mountContainerData],
  input: Input,
  title: ({ cluster: { name } }) => ({
    en: `Move the data of ${name} out of its containers`,
    zh: `将 ${name} 的数据从容器迁移到主机`,
  }),
  gatherFacts,
  validate,
  nextConfig: ({ facts }) => facts.config?.facts.changes ?? [],
  plan({ facts: { containers, config }, ...it }) {
    return repairStages(
      contextOf(it.cluster),
      containers,
      config ? configure.plan({ ...it, ...config }) : [],
    );
  },
  async record(tx, { facts: { config }, ...it }, run) {
    if (config) await configure.record?.(tx, { ...it, ...config }, run);
  },
};
