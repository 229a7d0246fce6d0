// The leader and the quorum, as the controllers themselves have them. What Deck cannot see raises nothing.
import { hasMajority, majorityOf } from '@/lib/core/topology/majority';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { type Quorum, quorumOf } from '@/lib/state/quorum';
import { type Checks, type Observed, type Scene, seeNextStep, standard } from './check';
import { excuseFor, majorityIsAway, marginIsAway, staysDown } from './excuses';
import { aController, DOWN, follows, restates, worsens } from './links';

interface Group extends Quorum {
  alive: number;
  seen: string;
  /** So many controllers were stopped on purpose that no majority is expected. */
  isOff: boolean;
  /** No run is working on a controller, and Deck's list of them is current. */
  isSettled: boolean;
}

/** Undefined without a Raft group, and before the first poll. */
function groupOf(scene: Scene): Group | undefined {
  const { status, state } = scene;
  if (!status?.quorum || status.source === 'none') return undefined;
  const controllers = state.nodes.filter(holdsMetadata);
  const quorum = quorumOf(state);
  const alive = quorum.inContact.length;
  return {
    ...quorum,
    alive,
    seen: `${alive}/${quorum.total}`,
    isOff: !hasMajority(controllers.filter(({ alias }) => !staysDown(scene, alias)).length, quorum.total),
    isSettled:
      !state.unlistedHosts?.length && !controllers.some(({ alias }) => excuseFor(scene, alias) === 'run'),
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

const OF_OUTAGE = [
  follows(['incident no-leader']),
  worsens(DOWN, aController),
  worsens(['peer-unreachable']),
];

export const quorumChecks = {
  'no-leader': {
    name: { en: 'No leader', zh: '没有 leader' },
    explanation: {
      en: 'The controllers of a high-availability cluster have not elected a Raft leader. Until they do, you cannot write data or start nodes.',
      zh: '高可用集群的控制节点未选出 leader，此时无法写入数据，也无法启动节点。',
    },
    remedy: seeNextStep,
    standard: standard('critical', 15, 15),
    nature: 'broken',
    concerns: 'service',
    onCharts: 'outage',
    source: 'nodes',
    advice: 'always',
    explainsLogs: true,
    causes: [...OF_OUTAGE, restates(['quorum-lost'])],
    evidence: () => '',
    isExcused: majorityIsAway,
    judge(scene: Scene): Observed[] {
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
    },
  },
  'quorum-lost': {
    name: { en: 'Quorum lost', zh: '失去多数派' },
    explanation: {
      en: 'Half or more of the controllers are down or cut off, so the rest cannot elect a Raft leader.',
      zh: '存活的控制节点未超过半数，无法选举 leader。',
    },
    remedy: seeNextStep,
    standard: standard('critical', 10, 15),
    nature: 'broken',
    concerns: 'service',
    onCharts: 'outage',
    source: 'nodes',
    advice: 'always',
    explainsLogs: true,
    causes: OF_OUTAGE,
    evidence: () => '',
    isExcused: majorityIsAway,
    judge(scene: Scene): Observed[] {
      const group = groupOf(scene);
      if (!group) return [];
      const { alive, total, majority, seen } = group;
      const state = outageState(group, majority === 'yes', majority === 'no');
      const message = {
        en: `Controllers in contact: ${alive} of ${total}. A quorum needs ${majorityOf(total)}.`,
        zh: `${total} 个控制节点中仅 ${alive} 个保持连通，至少需要 ${majorityOf(total)} 个。`,
      };
      return state ? [{ state, message, seen }] : [];
    },
  },
  'quorum-at-risk': {
    name: { en: 'Quorum at risk', zh: '控制节点冗余不足' },
    explanation: {
      en: 'If one more controller fails, the cluster loses its quorum.',
      zh: '再有一个控制节点停止，集群将失去多数派。',
    },
    remedy: seeNextStep,
    standard: standard('warning', 60, 60),
    nature: 'broken',
    source: 'nodes',
    advice: 'always',
    causes: [restates(DOWN, aController), restates(['quorum-lost'])],
    evidence: () => '',
    isExcused: marginIsAway,
    judge(scene: Scene): Observed[] {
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
    },
  },
} satisfies Checks;
