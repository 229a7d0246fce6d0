import { z } from 'zod';
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { decisionFor, LaunchCommands, LaunchDecision } from '@/lib/cluster/records/launch-decision';
import { nodeStep } from '@/lib/cluster/rollout/steps';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { saying } from '@/lib/core/input/rule';
import type { Text } from '@/lib/core/text';
import { about as auditSubject, writeAudit } from '@/lib/platform/audit/write';
import { to } from '@/lib/runs/result';
import { MINUTE, stage } from '@/lib/runs/steps';
import type { Case, Operation } from '../operation';
import { commandFindings } from './check-commands';
import { type SaveDecisionArgs, saveLaunchDecision } from './save-decision';
import { inspectLaunches, launchedNodes, type NodeLaunchView } from './view';

const Input = z.object({
  clusterId: z.string().max(64),
  /** Each entry replaces what is stored for its node. */
  nodes: z
    .array(
      LaunchDecision.omit({ savedUnder: true }).extend({
        commands: LaunchCommands.extend({ root: z.boolean().default(false) }).optional(),
        alias: z.string().max(200),
      }),
    )
    .min(1)
    .max(1000)
    .refine(
      (nodes) => new Set(nodes.map(({ alias }) => alias)).size === nodes.length,
      saying({ en: 'Name each node once.', zh: '每个节点只能出现一次。' }),
    ),
});
type Input = z.infer<typeof Input>;
type This = Case<Input, NodeLaunchView[]>;

const title: Text = { en: 'Set start and stop commands', zh: '设置启停命令' };

/** Returns the decisions with their nodes. Unknown aliases are left out. */
const chosen = ({ cluster, input, facts }: This): SaveDecisionArgs[] =>
  input.nodes.flatMap(({ alias, ...decision }) => {
    const node = launchedNodes(cluster).find((each) => each.alias === alias);
    const savedUnder = decision.commands && facts.find((each) => each.alias === alias)?.runsUnder;
    return node ? [{ node, decision: { ...decision, ...(savedUnder && { savedUnder }) } }] : [];
  });

function unknownNodes(it: This): Finding[] {
  const known = launchedNodes(it.cluster).map(({ alias }) => alias);
  return it.input.nodes
    .filter(({ alias }) => !known.includes(alias))
    .map(({ alias }) =>
      finding.error('COMMANDS-NODE', {
        en: `${alias} is not a controller or agent that Deck starts over SSH.`,
        zh: `${alias} 不是由 Deck 通过 SSH 启动的控制节点或代理节点。`,
        alias,
        remedy: {
          en: 'Choose a controller or agent. Data and compute nodes are started by their agent.',
          zh: '请选择控制节点或代理节点。数据节点和计算节点由其代理节点启动。',
        },
      }),
    );
}

/** Asks for a confirmation of what is newly declared harmless. */
function acceptanceFindings(
  { node, decision }: SaveDecisionArgs,
  seen: NodeLaunchView | undefined,
): Finding[] {
  const added = decision.accepted.filter((key) => !seen?.accepted.includes(key));
  if (added.length === 0) return [];
  return [
    finding.warning('COMMANDS-ACCEPTED', {
      en: `Deck will stop ${node.alias} without asking about the listed programs. If one of them restarts the node or stops other nodes after all, an operation can fail with the cluster down.`,
      zh: `Deck 停止 ${node.alias} 时将不再询问所列程序。若其中某个程序仍会拉起该节点或停止其他节点，操作可能在集群停机期间失败。`,
      ...about(node),
      seen: added.join('\n'),
      remedy: {
        en: 'Check each program’s configuration before you confirm.',
        zh: '确认之前，请先检查各程序的配置。',
      },
      accept: 'read',
    }),
  ];
}

function validate(it: This): Finding[] {
  const all = chosen(it);
  const after = [
    ...all.map(({ node, decision }) => ({ ...decision, ...node })),
    ...(it.cluster.decisions ?? []),
  ];
  const each = all.flatMap((entry) => {
    const { node, decision } = entry;
    const neighbours = launchedNodes(it.cluster).flatMap((other) => {
      const { commands } = decisionFor(after, other);
      const isBeside = other.hostId === node.hostId && other.alias !== node.alias;
      // Relative commands differ between installations.
      const isSame =
        other.dir === node.dir || !commands?.stop.match(/(^|\s)\.{0,2}[\w-]*\.sh\b|(^|\s)\.\.?\//);
      return commands && isBeside && isSame ? [{ alias: other.alias, commands }] : [];
    });
    const seen = it.facts.find(({ alias }) => alias === node.alias);
    return [
      ...(decision.commands ? commandFindings(node, decision.commands, neighbours) : []),
      ...acceptanceFindings(entry, seen),
    ];
  });
  return [...unknownNodes(it), ...each];
}

/** Stores an administrator's start and stop commands, and which launchers are harmless. Nothing is stopped or started. */
export const launchCommands: Operation<Input, NodeLaunchView[], NodeLaunchView[]> = {
  kind: 'launch-commands',
  // A wrong command may be why a run failed, so that run must stay resumable.
  policy: {
    effect: 'none',
    resumeAfter: [],
  },
  shellAccess: true,
  help: {
    summary: { en: 'Set start and stop commands', zh: '设置启停命令' },
    notes:
      'Each entry of `nodes` replaces what is stored for that controller or agent. `accepted` takes the keys of the questions in the review’s `details`. The token needs the operator role on all clusters.',
  },
  example: {
    nodes: [{ alias: 'agent1', commands: { start: '/opt/ops/agent start', stop: '/opt/ops/agent stop' } }],
  },
  outcome: {
    changes: { en: 'Deck stores how to start and stop these nodes.', zh: 'Deck 保存这些节点的启停方式。' },
    back: { en: 'Edit or clear the commands.', zh: '修改或清空这些命令。' },
  },
  clientEffect: 'from-plan',
  result: { text: { en: 'The launch commands are saved.', zh: '启动命令已保存。' }, links: [to.services] },
  family: 'none',
  actions: [saveLaunchDecision],
  input: Input,
  title: ({ cluster: { name } }) => ({ en: `${title.en} (${name})`, zh: `${title.zh}（${name}）` }),
  gatherFacts: (cluster, { nodes }) =>
    inspectLaunches(
      cluster.id,
      launchedNodes(cluster).filter(({ alias }) => nodes.some((node) => node.alias === alias)),
    ),
  validate,
  show: ({ facts }) => facts,
  async record(tx, { cluster, input }, { id, actor }) {
    const subject = auditSubject('cluster', cluster.id, cluster.name);
    const details = { runId: id, nodes: input.nodes };
    await writeAudit(tx, actor, { ...subject, action: 'cluster.launch-commands', details });
  },
  plan: (it) => [
    stage(
      'save',
      title,
      chosen(it).map((args) => {
        const { alias } = args.node;
        const save = { en: `Save how ${alias} is stopped and started`, zh: `保存 ${alias} 的启停方式` };
        return nodeStep(saveLaunchDecision, args.node, save, args, MINUTE);
      }),
    ),
  ],
};
