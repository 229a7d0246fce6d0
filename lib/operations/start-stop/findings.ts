import { controllersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import {
  cannotTellGateFindings,
  controllersDownFindings,
  controllersHiddenFindings,
  recoveryFindings,
} from '@/lib/cluster/rollout/gate-findings';
import { operateNotices } from '@/lib/cluster/rollout/notices';
import type { OperateFacts, OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import {
  agentRefusal,
  lastReplicaRefusal,
  leaderRefusal,
  majorityRefusal,
  rollingRefusal,
  unknownNodesRefusal,
} from '@/lib/cluster/rollout/refusals';
import { agentFor } from '@/lib/cluster/rollout/steps';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { hasMajority } from '@/lib/core/topology/majority';
import { isWorker } from '@/lib/core/topology/nodes';
import { electionRefusals, startSkips, stopSkips } from '@/lib/safety/skipped-hosts/findings';
import { canElect } from '@/lib/safety/skipped-hosts/skip';
import { quorumOf } from '@/lib/state/quorum';
import { hostNeeded, inMaintenanceRefusal } from '@/lib/state/refusals/messages';
import { silentNodes, withServing } from '@/lib/state/worse-case';
import type { Case } from '../operation';
import { lastReplicaChunks, type OperateCase, ofRole, repairsDataNodes, type Scope, scopeOf } from './scope';
import { holdFindings, nodesWithStrayHolds } from './stray-holds';

/** Names the nodes that restart although they were not chosen. */
function neighbourFindings({ input, facts }: OperateCase): Finding[] {
  const covers = (facts.together ?? []).flatMap(([, ...workers]) =>
    workers.filter((alias) => input.aliases?.includes(alias) === false),
  );
  if (covers.length === 0) return [];
  return [
    finding.warning('CONTAINER-NEIGHBOURS', {
      en: `A container must be replaced to mount a directory, so these nodes in it restart too: ${covers.join(', ')}.`,
      zh: `挂载目录需要替换容器，因此其中的这些节点也会重启：${covers.join('、')}。`,
      covers,
      accept: 'read',
      remedy: {
        en: 'Choose a time when these nodes can be interrupted.',
        zh: '请选择这些节点可以中断的时间。',
      },
    }),
  ];
}

function quorumRefusals({ verb, opCase, context, nodes }: Scope): Finding[] {
  const all = controllersOf(context);
  const chosen = ofRole(nodes, 'controller');
  if (chosen.length === 0 || verb === 'start') return [];
  const now = quorumOf(opCase.state);
  // There is no majority to lose. The run's own check covers an election that is under way.
  if (now.majority === 'no') return [];
  if (all.length < 2) return verb === 'stop' ? [majorityRefusal(chosen, 0, 1)] : [];
  for (const away of verb === 'rolling-restart' ? chosen.map((node) => [node]) : [chosen]) {
    const leaving = away.map(({ alias }) => alias);
    const left = quorumOf(opCase.state, leaving);
    // To rely on a silent controller is a hazard, which the user can accept.
    const ifSilentServe = quorumOf(withServing(opCase.state, silentNodes(opCase.state)), leaving);
    if (ifSilentServe.majority !== 'yes' && left.inContact.length < now.inContact.length)
      return [majorityRefusal(away, left.inContact.length, all.length, opCase.facts.cutOff)];
  }
  return [];
}

function startRefusals({ verb, opCase, context, nodes, agents }: Scope): Finding[] {
  const workers = nodes.filter(isWorker);
  const { facts, input } = opCase;
  const rolling = verb === 'rolling-restart';
  if (verb === 'stop' || (workers.length === 0 && !rolling)) return [];
  const controllers = controllersOf(context);
  const started = rolling ? [] : ofRole(nodes, 'controller').map(({ alias }) => alias);
  const later = new Set([...facts.controllersUp, ...started]);
  if (!facts.leader && !hasMajority(later.size, controllers.length)) {
    const refusal = rolling ? rollingRefusal : leaderRefusal;
    return [facts.stranger ?? refusal(workers, facts.controllersUp.length, controllers.length)];
  }
  if (!facts.leader || agents.length === 0 || input.startAgents) return [];
  const down = new Set(agents.map(({ alias }) => alias));
  return [
    agentRefusal(
      workers.filter((node) => down.has(agentFor(context, node)?.alias ?? '')),
      agents,
    ),
  ];
}

/** Returns what the gates of a rolling restart would wait for. A controller that is down is started without a gate. */
function gateFindings({ verb, opCase: { facts, state }, context, nodes }: Scope): Finding[] {
  const controllers = controllersOf(context);
  const down = controllers.filter(({ alias }) => !facts.controllersUp.includes(alias));
  const isGated = nodes.some((node) => !down.some(({ alias }) => alias === node.alias));
  // `startRefusals` reports a missing leader.
  const lacksLeader = !facts.leader && !hasMajority(facts.controllersUp.length, controllers.length);
  if (verb !== 'rolling-restart' || !isGated || lacksLeader) return [];
  const cannotTell = cannotTellGateFindings(facts);
  const unanswered = cannotTell.length > 0 ? undefined : facts.unanswered;
  const { inContact } = quorumOf(state);
  const areHidden = down.every(({ alias }) => inContact.includes(alias));
  const absent = areHidden
    ? controllersHiddenFindings(down)
    : controllersDownFindings(down.filter(({ alias }) => !inContact.includes(alias)));
  return [...absent, ...cannotTell, ...recoveryFindings(facts.chunks, unanswered)];
}

/** An operation on the whole cluster leaves out hosts in maintenance, if the other `nodes` can work without them. */
function maintenanceFindings(
  verb: OperateVerb,
  {
    state,
    input: { aliases },
    facts: { maintained = [] },
  }: Case<{ aliases?: string[] | undefined }, OperateFacts>,
  nodes: NodeArgs[],
): Finding[] {
  if (aliases)
    return maintained
      .filter((host) => verb !== 'stop' && host.aliases.some((alias) => aliases.includes(alias)))
      .map(inMaintenanceRefusal);
  const works =
    verb === 'stop'
      ? nodes.length > 0
      : canElect(
          state,
          nodes.map(({ alias }) => alias),
        );
  if (!works || verb === 'rolling-restart') return maintained.map(inMaintenanceRefusal);
  return maintained.map(({ name }) =>
    finding.info('MAINTENANCE-SKIPPED', {
      en: `${name} is in maintenance, so its nodes are left out.`,
      zh: `${name} 正在维护，此操作不包含其节点。`,
      remedy: { en: 'They start when the host leaves maintenance.', zh: '这些节点将在主机退出维护时启动。' },
    }),
  );
}

function hostFindings({ verb, opCase, nodes, skipped }: Scope): Finding[] {
  if (nodes.length === 0 && skipped.length > 0) return skipped.map(hostNeeded);
  const noElection = verb === 'start' ? electionRefusals(opCase.state, skipped) : [];
  const found = [...maintenanceFindings(verb, opCase, nodes), ...noElection];
  if (found.some(forbids)) return found.filter(forbids);
  return [...found, ...skipped.map(verb === 'stop' ? stopSkips : startSkips)];
}

export function validate(verb: OperateVerb, opCase: OperateCase): Finding[] {
  const scope = scopeOf(verb, opCase);
  const { nodes } = scope;
  const ofHosts = hostFindings(scope);
  if (ofHosts.some(forbids)) return ofHosts;
  const known = new Set(opCase.cluster.spec.nodes.map(({ alias }) => alias));
  const missing = opCase.input.aliases?.filter((alias) => !known.has(alias)) ?? [];
  if (missing.length > 0) return [unknownNodesRefusal(missing)];
  const holds = holdFindings(nodesWithStrayHolds(opCase.state, opCase.facts, nodes), opCase.facts);
  if (scope.whole) return [...ofHosts, ...holds];
  const isRepair = repairsDataNodes(scope);
  const lastReplicas = !isRepair && lastReplicaChunks(scope);
  const noQuorum = quorumRefusals(scope);
  const notices = operateNotices(verb === 'start' || isRepair ? [] : nodes, opCase.facts, verb === 'stop');
  const ofGates = noQuorum.length > 0 ? noQuorum : gateFindings(scope);
  return [
    ...ofGates,
    ...(lastReplicas ? [lastReplicaRefusal(ofRole(nodes, 'datanode'), lastReplicas)] : []),
    ...startRefusals(scope),
    ...notices.filter(({ check }) => !check || !ofGates.some((each) => each.check === check)),
    ...holds,
    ...neighbourFindings(opCase),
  ];
}
