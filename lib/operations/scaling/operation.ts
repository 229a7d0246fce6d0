import { refusalOf } from '@/lib/core/errors/errors';
import { gatherFinish } from './finish-switch';
import { gatherSites } from './gather-sites';
import { moveConsequences } from './move-consequences';
import { notUpdated, sitesConsequences, sitesUntouched } from './site-review';
import { needsAdministrator, newLabels, sitesTitle } from './site-words';
import { locateHosts, storeMoves, withMoves } from './ssh-moves';
import { isNew } from './steps';
import { setupSummary } from './summary';
import 'server-only';
import { confirmJoining } from '@/lib/cluster/installations/sessions/confirm-account';
import type { DocumentDiff } from '@/lib/cluster/revisions/types';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import {
  type ChangeMethod,
  changeMethod,
  controllersToRestart,
  movedNodes,
} from '@/lib/core/topology/change-nodes';
import { changedDocuments } from '@/lib/core/topology/change-nodes-files';
import type { NodesRestore } from '@/lib/core/topology/change-nodes-restore';
import { to } from '@/lib/runs/result';
import { withLabels } from '@/lib/runs/steps';
import type { Case, Operation } from '../operation';
import { nodeActions } from './actions';
import {
  consequencesOf,
  downtimeConsequences,
  passwordConsequence,
  replicaConsequences,
  returnConsequences,
} from './consequences';
import { containerFindings, needsService } from './containers';
import { gatherFacts, type SetupFacts } from './gather-facts';
import { haConsequences, haFindings } from './high-availability';
import { setupStages } from './plan';
import { replicationFindings } from './replication-findings';
import { describeNodeChange } from './result';
import { homeConsequence, untouchedConsequence } from './revert-move';
import { SetupInput } from './schemas';
import { serverLimits } from './server-limits';
import { changedCluster, changesOf } from './target-cluster';
import { workFindings } from './work-findings';

type It = Case<SetupInput, SetupFacts>;

/** What the dialog shows for a node change. */
interface Shown {
  way: ChangeMethod;
  /** The impact: downtime and leftovers. */
  meaning: Text[];
  /** Nodes that need a restart afterwards. */
  restart: string[];
  /** Empty while the change is blocked. */
  diffs: DocumentDiff[];
  left?: NodesRestore['left'];
  /** Name of the cluster's account when its password goes to new addresses. */
  account?: string;
}

/** Requires confirmation for changes that must not happen by accident. */
function confirmations({ cluster: { spec }, nodeChange }: SetupFacts): Finding[] {
  const stopped = changeMethod(spec, nodeChange).way === 'full-stop';
  if (!stopped && nodeChange.remove.length === 0) return [];
  const message = stopped
    ? { en: 'This change will stop the whole cluster.', zh: '该变更需停止整个集群。' }
    : {
        en: `This change will remove ${nodeChange.remove.join(', ')} from the cluster.`,
        zh: `将从集群中移除：${nodeChange.remove.join('、')}。`,
      };
  return [finding.warning('SETUP-CONFIRM', { ...message, accept: 'word', routine: true })];
}

const bothWays = finding.error('SETUP-FINISH-OR-REVERT', {
  en: 'A change cannot be both finished and reverted.',
  zh: '不能同时完成和撤回同一项变更。',
  remedy: { en: 'Set only one of finishes and undoes.', zh: 'finishes 和 undoes 只能设置其中一个。' },
});

const keptGroup: Text = {
  en: 'The new controllers stay, with every row that was written to them. Deck starts any stopped node. Controllers that get a systemd service restart one at a time.',
  zh: '保留新控制节点及其间写入的全部数据。Deck 会启动已停止的节点；新安装系统服务的控制节点将逐个重启。',
};

function validate({ facts, input }: It): Finding[] {
  const { nodeChange, findings, package: pkg, licence, cluster, home } = facts;
  if (facts.finish) return input.undoes === undefined ? findings : [bothWays];
  if (home?.untouched || facts.inPlace?.isUntouched) return facts.inPlace ? findings : [];
  if (facts.inPlace)
    return findings.some(forbids)
      ? findings
      : [
          ...findings,
          ...(cluster.spec.ha && input.undoes === undefined ? serverLimits(facts) : []),
          ...needsAdministrator(facts, input),
          notUpdated,
          ...workFindings(facts),
          ...replicationFindings(facts),
          ...confirmations(facts),
        ];
  if (nodeChange.add.length + nodeChange.remove.length === 0)
    return [finding.error('SETUP-NOTHING', { en: 'There is nothing to change.', zh: '没有任何变更。' })];
  const en =
    'This change installs DolphinDB on a host. First add the cluster’s DolphinDB package and licence file to Deck.';
  const zh = '需要在主机上安装新程序：集群须在 Deck 中指定安装包和授权许可。';
  const fresh = () =>
    changedCluster(
      cluster,
      nodeChange,
      [...cluster.hosts, ...facts.joining],
      facts.earlier,
    ).installations.some((at) => isNew(facts, at) || needsService(cluster, at));
  const fits = pkg && licence && Boolean(pkg.image) === Boolean(cluster.containerized);
  const bare = !fits && !findings.some(forbids) && fresh();
  const moved = new Set(movedNodes(cluster.spec, nodeChange).map(({ to }) => to.alias));
  const also = home || moved.size === 0 ? [] : nodeChange.remove.filter((alias) => !moved.has(alias));
  const others = haFindings({ ha: facts.ha, version: pkg?.version }, input);
  return [
    ...findings,
    ...others,
    ...(also.length > 0
      ? [
          finding.error('SETUP-MOVE-ALONE', {
            en: `You cannot move some nodes and remove others in the same change, because Deck could not fully revert such a change. Move the nodes first, then remove ${also.join(', ')} in a separate change`,
            zh: `不能在同一次变更中既迁移节点又移除节点，因为 Deck 无法完整撤回这样的变更。请先完成迁移，再另行移除 ${also.join('、')}`,
          }),
        ]
      : []),
    ...(bare ? [finding.error('SETUP-NO-PACKAGE', { en, zh })] : []),
    ...(input.settings?.some(
      ({ qualifier }) =>
        cluster.spec.nodes.some(({ alias }) => alias === qualifier) ||
        !nodeChange.add.some(({ alias }) => alias === qualifier),
    )
      ? [
          finding.error('SETUP-SETTINGS', {
            en: 'A change of nodes can set parameters only for the new nodes.',
            zh: '节点变更只能为新节点设置参数。',
            remedy: { en: 'Change the other parameters separately.', zh: '请另行修改其他参数。' },
          }),
        ]
      : []),
    ...containerFindings(facts),
    ...(input.undoes === undefined ? serverLimits(facts) : []),
    ...workFindings(facts),
    // The nodes of an unfinished change were never in service.
    ...(input.undoes === undefined || facts.ha?.back?.switched ? replicationFindings(facts) : []),
    ...confirmations(facts),
  ];
}

function controllersTitle(name: string, ha: boolean, rehearse = false): Text {
  if (!ha) return { en: `Return ${name} to its single controller`, zh: `恢复 ${name} 的单控制节点` };
  return rehearse
    ? { en: `Rehearse high availability for ${name}`, zh: `演练为 ${name} 启用高可用` }
    : { en: `Enable high availability for ${name}`, zh: `为 ${name} 启用高可用` };
}

function titleOf(it: It): Text {
  const { name, spec } = it.cluster;
  const { undoes, revertOf, rehearse } = it.input;
  const { nodeChange } = it.facts;
  if (it.facts.finish) return { en: `Keep high availability for ${name}`, zh: `保留 ${name} 的高可用` };
  if (it.facts.inPlace) return sitesTitle(name, it.facts.inPlace.from, nodeChange, undoes !== undefined);
  if (nodeChange.ha !== undefined) return controllersTitle(name, nodeChange.ha, rehearse);
  const aliases = (list: string[]) => `${list.slice(0, 3).join(', ')}${list.length > 3 ? ' …' : ''}`;
  const moves = movedNodes(spec, nodeChange).map(({ to }) => to.alias);
  const stays = (alias: string) => !moves.includes(alias);
  const moved = aliases(moves);
  const added = aliases(nodeChange.add.map(({ alias }) => alias).filter(stays));
  const removed = aliases(nodeChange.remove.filter(stays));
  const en = [moved && `move ${moved}`, added && `add ${added}`, removed && `remove ${removed}`]
    .filter(Boolean)
    .join(', ');
  const zh = [moved && `迁移 ${moved}`, added && `添加 ${added}`, removed && `移除 ${removed}`]
    .filter(Boolean)
    .join('，');
  if (undoes !== undefined)
    return {
      en: `Undo an unfinished node change in cluster ${name}: ${en}`,
      zh: `撤回 ${name} 未完成的节点变更：${zh}`,
    };
  if (revertOf !== undefined)
    return {
      en: `Revert the node list of cluster ${name} to configuration revision ${revertOf}: ${en}`,
      zh: `将集群 ${name} 的节点恢复到配置修订 ${revertOf}：${zh}`,
    };
  return { en: `Change the nodes of ${name}: ${en}`, zh: `变更 ${name} 的节点：${zh}` };
}

function show(it: It): Shown {
  const { cluster, nodeChange, documents, joining, left, account, earlier, moves, home } = it.facts;
  if (it.facts.finish) return { way: 'online', meaning: [keptGroup], restart: [], diffs: [] };
  if (home?.untouched) return { way: 'online', meaning: [untouchedConsequence], restart: [], diffs: [] };
  const { inPlace } = it.facts;
  if (inPlace?.isUntouched) return { way: 'online', meaning: [sitesUntouched], restart: [], diffs: [] };
  const { spec } = cluster;
  const { way, reasons } = changeMethod(spec, nodeChange);
  const isProven = way === 'full-stop' && nodeChange.ha === undefined && it.input.undoes === undefined;
  const refused = validate(it).some(forbids);
  const after = () => changedCluster(cluster, nodeChange, [...cluster.hosts, ...joining], earlier);
  return {
    way,
    meaning: [
      ...(isProven ? downtimeConsequences(moves.reduce((sum, { bytes = 0 }) => sum + bytes, 0)) : []),
      ...(home ? [homeConsequence] : reasons),
      ...(inPlace ? sitesConsequences(inPlace, it.input.undoes !== undefined) : []),
      ...haConsequences(nodeChange, it.input.rehearse),
      ...moveConsequences(moves),
      ...(isProven && !refused ? replicaConsequences(spec, after().spec) : []),
      ...consequencesOf(spec, nodeChange),
      ...(left ? returnConsequences(nodeChange) : []),
      ...(account ? [passwordConsequence(account)] : []),
    ],
    restart: controllersToRestart(spec, nodeChange),
    // A revert restores files exactly, so it needs no diff.
    diffs:
      refused || home || nodeChange.ha === false
        ? []
        : changesOf(
            [cluster, documents],
            [after(), changedDocuments(documents, inPlace?.from ?? spec, nodeChange)],
          ),
    left,
    account: inPlace ? undefined : account?.user,
  };
}

/** Adds, moves and removes nodes, and changes their ports and addresses. Also reverts an interrupted change, or the nodes to an earlier revision. */
export const nodes: Operation<SetupInput, SetupFacts, Shown> = {
  kind: 'setup',
  policy: { effect: 'change', resumeAfter: ['none', 'start-stop'] },
  help: {
    summary: {
      en: 'Add, remove or move nodes, or change their ports and addresses',
      zh: '添加、移除或迁移节点',
    },
    notes:
      '`hosts` lists the hosts that join the cluster, `add` the new nodes and `remove` the aliases of nodes that leave. A node’s `host` is a name or an address. New nodes start unless `start` is false. To move a node, remove it and add it on another host with the same alias. To change its port, add it on its own host. `addresses` gives the nodes of a `host` another `address` of the same machine, also if the old one is gone. An SSH address that was the same follows, unless `keepSsh` is true. `ha` enables high availability. By itself, it proposes the controllers: one on the current controller’s host, and the others on `hosts` or on the cluster’s own hosts. `undoes` is the id of an interrupted run to revert. `finishes` is the id of a halted rehearsal whose high availability stays.',
  },
  example: { add: [{ alias: 'computenode4', role: 'computenode', host: 'P3', port: 8804 }] },
  outcome: {
    changes: { en: 'The cluster’s node list changes.', zh: '修改集群的节点列表。' },
    back: {
      en: 'Make the opposite change on the Maintenance → Scaling page. It needs the old hosts, and has its own review.',
      zh: '在“运维 → 扩缩容”页执行相反的变更。该变更需要原主机可用，并会另行检查。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The change of nodes is complete.', zh: '节点变更已完成。' },
    links: [to.scaling],
    describe: describeNodeChange,
  },
  family: 'nodes',
  actions: nodeActions,
  input: SetupInput,
  title: titleOf,
  locate: locateHosts,
  gatherFacts: async (cluster, input, context, located) =>
    input.finishes === undefined
      ? (withMoves(await gatherSites(cluster, input, context), located) ??
        gatherFacts(cluster, input, context))
      : gatherFinish(cluster, input.finishes),
  validate,
  plan: (it) => withLabels(setupStages(it), newLabels(it.facts)),
  show,
  summary: (it) => setupSummary(titleOf(it), it.facts, it.input.rehearse),
  async record(tx, { cluster, facts, input }, run) {
    const [reserved] = needsAdministrator(facts, input);
    if (reserved && run.actor.role !== 'administrator') throw refusalOf([{ ...reserved, severity: 'error' }]);
    if (facts.account) await confirmJoining(tx, cluster.id, facts.account, run.actor);
    await storeMoves(tx, facts.ssh ?? [], run);
  },
};
