// Why the cluster does not work as it should: one incident per cause, with its consequences.

import type { Text } from '@/lib/core/text';
import { majorityOf } from '@/lib/core/topology/majority';
import { holdsData, holdsMetadata, isStandalone } from '@/lib/core/topology/roles';
import type { Effect, Incident } from './answers';
import { causesOf, type Found } from './causes';
import { effectOf } from './effect';
import { isMetadataLost, isStopped } from './faults';
import { quorumOf } from './quorum';
import { fails } from './service';
import type { ClusterState, NodeState } from './types';
import { addressesOf, aliasesOf, names, sentences } from './wording';

const LEVELS: Incident['level'][] = ['critical', 'warning', 'info'];

const isOut = ({ inContact }: NodeState): boolean => inContact === 'no';

function* nodeConsequences({ cause, nodes = [] }: Found): Iterable<Text> {
  const out = names(aliasesOf(nodes.filter(isOut)));
  const isInTitle = cause.startsWith('node-') && nodes.length <= 3;
  if (out.en && !isInTitle)
    yield { en: `${out.en} ${out.is} out of service.`, zh: `${out.zh} 无法提供服务。` };
  const unseen = names(aliasesOf(nodes.filter((node) => node.condition === 'unknown' && !isOut(node))));
  if (unseen.en && cause !== 'host-lost')
    yield { en: `${unseen.en} may still be running.`, zh: `${unseen.zh} 可能仍在运行。` };
  const doubted = names(aliasesOf(nodes.filter((node) => node.condition === 'unresponsive' && !isOut(node))));
  if (doubted.en)
    yield {
      en: `${doubted.en} may only be busy, and still serve clients.`,
      zh: `${doubted.zh} 可能只是繁忙，仍在提供服务。`,
    };
  const unchecked = names(aliasesOf(nodes.filter((node) => node.mayNotStore && !isOut(node))));
  if (unchecked.en)
    yield {
      en: `The disk of ${unchecked.en} may be full or read-only.`,
      zh: `${unchecked.zh} 的磁盘可能已满或变为只读。`,
    };
  for (const { alias, startProblem } of nodes.filter((node) => node.startProblem).slice(0, 3))
    yield sentences(
      !startProblem?.message.en.startsWith(alias) && {
        en: `${alias} cannot start:`,
        zh: `${alias} 无法启动：`,
      },
      startProblem?.message,
    );
}

function* quorumConsequences(state: ClusterState, { cause, hosts = [], nodes = [] }: Found): Iterable<Text> {
  const leader = state.nodes.find(({ alias }) => alias === state.leader);
  if (cause === 'host-hidden' && leader && !leader.isUntested && addressesOf(hosts).includes(leader.host))
    yield {
      en: `The leader, ${leader.alias}, runs there and still leads the cluster.`,
      zh: `leader（${leader.alias}）位于其上，仍在正常工作。`,
    };
  if (
    (cause === 'host-lost' || cause === 'host-emptied') &&
    nodes.some(holdsMetadata) &&
    isMetadataLost(state)
  )
    yield {
      en: 'The metadata cannot be used without the files that were there.',
      zh: '缺少其上的文件，元数据无法使用。',
    };
  if (isStandalone(state) || isStopped(state) || !nodes.filter(isOut).some(holdsMetadata)) return;
  const { inContact, total, majority } = quorumOf(state);
  const count = {
    en: `${inContact.length} of ${total} controllers ${inContact.length === 1 ? 'is' : 'are'} in contact.`,
    zh: `${total} 个控制节点中有 ${inContact.length} 个保持通信。`,
  };
  const needed = majorityOf(total);
  if (total === 1)
    yield { en: 'The cluster is without its only controller.', zh: '集群唯一的控制节点不可用。' };
  else if (majority === 'no')
    yield sentences(count, {
      en: `The quorum is lost: a leader needs ${needed}.`,
      zh: `已失去多数派：选出 leader 需要 ${needed} 个。`,
    });
  else if (inContact.length === needed)
    yield sentences(count, {
      en: 'If one more fails, the quorum is lost.',
      zh: '再有一个故障就会失去多数派。',
    });
}

/** Returns whether a cause has a part in failing reads or writes. */
function harms(
  state: ClusterState,
  { kind, reads, writes }: Effect,
  { cause, nodes = [], level }: Found,
): boolean {
  if (!fails(reads) && !fails(writes)) return false;
  if (level === 'critical') return true;
  if (isStopped(state) && cause !== 'unfinished') return cause === 'node-stopped';
  if (cause === 'node-unstable' && nodes.length === 0) return true;
  const lacksQuorum = kind === 'intermittent' || quorumOf(state).majority === 'no';
  return (
    cause === 'host-unwritable' ||
    nodes.some((node) => holdsData(node) || (lacksQuorum && holdsMetadata(node)))
  );
}

function levelOf(state: ClusterState, effect: Effect, found: Found): Incident['level'] {
  const isGone = found.cause === 'host-unreachable' || found.cause === 'host-lost';
  return (
    found.level ??
    (harms(state, effect, found) || (isGone && effect.reads === 'unknown') ? 'critical' : 'warning')
  );
}

/** Returns the incidents, worst first. Neither a running operation nor something unobserved is one. */
export function incidentsOf(state: ClusterState): Incident[] {
  const causes = causesOf(state);
  if (causes.length === 0) return [];
  const effect = effectOf(state);
  const isOutage = causes.some((found) => levelOf(state, effect, found) === 'critical');
  const incidents = causes.map((found): Incident => {
    const { cause, subject, title, hosts, nodes = [], notes = [] } = found;
    const isHarmful = harms(state, effect, found);
    const level = levelOf(state, effect, found);
    const since = found.since ?? Math.min(...nodes.flatMap((node) => node.since ?? []));
    return {
      key: subject ? `${cause}:${subject}` : cause,
      cause,
      // What was planned is no longer harmless once it adds to an outage.
      level: level === 'info' && isOutage && isHarmful ? 'warning' : level,
      title: sentences(title),
      ...(Number.isFinite(since) && { since }),
      hosts: hosts ? addressesOf(hosts) : [...new Set(nodes.map(({ host }) => host))],
      nodes: aliasesOf(nodes),
      consequences: [
        ...nodeConsequences(found),
        ...quorumConsequences(state, found),
        ...(isHarmful ? [effect.headline] : []),
        ...notes,
      ],
    };
  });
  return incidents.sort((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level));
}
