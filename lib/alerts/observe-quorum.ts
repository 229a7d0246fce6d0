// The leader and the quorum, as the controllers themselves have them. What Deck cannot see raises nothing.
import { hasMajority, majorityOf } from '@/lib/core/majority';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { type Quorum, quorumOf } from '@/lib/state/quorum';
import type { Observed, Scene } from './types';

interface Group extends Quorum {
  alive: number;
  seen: string;
  /** So many controllers were stopped on purpose that no majority is expected. */
  isOff: boolean;
  /** No run is working on a controller, and Deck's list of them is current. */
  isSettled: boolean;
}

/** Undefined without a Raft group, and before the first poll. */
function groupOf({ status, state, busy, stopped }: Scene): Group | undefined {
  if (!status?.quorum || status.source === 'none') return undefined;
  const controllers = state.nodes.filter(holdsMetadata);
  const quorum = quorumOf(state);
  const alive = quorum.inContact.length;
  return {
    ...quorum,
    alive,
    seen: `${alive}/${quorum.total}`,
    isOff: !hasMajority(controllers.filter(({ alias }) => !stopped.has(alias)).length, quorum.total),
    isSettled: !state.unlistedHosts?.length && !controllers.some(({ alias }) => busy.has(alias)),
  };
}

/** The end of an outage counts at once, even during the run that ends it. */
function outageState(
  { isOff, isSettled }: Group,
  isOver: boolean,
  isCertain: boolean,
): Observed['state'] | undefined {
  if (isOver) return 'good';
  if (!isSettled) return undefined;
  if (isOff) return 'good';
  return isCertain ? 'bad' : undefined;
}

export function observeLeader(scene: Scene): Observed[] {
  const group = groupOf(scene);
  if (!group) return [];
  const { alive, total, majority, seen } = group;
  const { leader } = scene.state;
  // A leader that is cut off goes on calling itself one for a while.
  const isLost = leader === null || majority === 'no';
  const state = outageState(group, leader !== undefined && !isLost, isLost);
  const message = {
    en: `The cluster has no leader controller. Controllers in contact: ${alive} of ${total}.`,
    zh: `集群没有 leader。${total} 个控制节点中有 ${alive} 个保持连通。`,
  };
  return state ? [{ state, message, seen }] : [];
}

export function observeQuorumLost(scene: Scene): Observed[] {
  const group = groupOf(scene);
  if (!group) return [];
  const { alive, total, majority, seen } = group;
  const state = outageState(group, majority === 'yes', majority === 'no');
  const message = {
    en: `Controllers in contact: ${alive} of ${total}. A quorum needs ${majorityOf(total)}.`,
    zh: `${total} 个控制节点中仅 ${alive} 个保持连通，至少需要 ${majorityOf(total)} 个。`,
  };
  return state ? [{ state, message, seen }] : [];
}

/** Observes whether only a bare majority of controllers is in contact, and not all. */
export function observeQuorumRisk(scene: Scene): Observed[] {
  const group = groupOf(scene);
  if (!group) return [];
  const { inContact, alive, total, majority, seen, isOff, isSettled } = group;
  if (majority !== 'yes' && !isOff) {
    const message = {
      en: 'Deck no longer sees a majority of the controllers.',
      zh: 'Deck 已观测不到超过半数的控制节点。',
    };
    return [{ state: 'superseded', message, seen, names: ['lost'] }];
  }
  const afterOneMore =
    isOff || alive === total ? 'yes' : quorumOf(scene.state, inContact.slice(0, 1)).majority;
  if (!isSettled || afterOneMore === 'unknown') return [];
  const message = {
    en: `${alive} of ${total} controllers are in contact. If one more fails, the quorum is lost.`,
    zh: `${total} 个控制节点中有 ${alive} 个保持连通。再有一个停止，集群将失去多数派。`,
  };
  // The names differ from those above, so that an open alert changes its message.
  return [{ state: afterOneMore === 'no' ? 'bad' : 'good', message, seen, names: [''] }];
}
