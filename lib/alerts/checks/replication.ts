import { formatDuration } from '@/lib/core/format/units';
import { current, type ReplicationState } from '@/lib/monitoring/streams/state';
import { type Checks, type Observed, type Scene, type Setting, standard } from './check';
import { allClear, listing } from './results';
import { OF_STREAMS } from './streams';

const MINUTE_MS = 60_000;

const replicationOf = ({ facts, now }: Scene): ReplicationState | null | undefined =>
  facts.streams && current(facts.streams.replication, now);

/** A master that has just started lists no slaves, which says nothing about them. */
function withoutPeers(replication: ReplicationState | null | undefined): Observed[] {
  return replication === null ? [allClear('')] : [];
}

export const replicationChecks = {
  'replication-stopped': {
    name: { en: 'Replication stopped', zh: '异步复制中断' },
    explanation: {
      en: 'A slave cluster’s replication has failed or was stopped. On a master, tasks are waiting and a slave has not asked for them for the time set in this rule.',
      zh: '从集群的异步复制失败或已停止；或主集群有待复制的任务，而从集群超过本规则设定的时长未来拉取。',
    },
    remedy: {
      en: 'Check that the slave runs and can reach the master. Fix the cause of any failed task, then call startClusterReplication() on the slave’s controller.',
      zh: '请确认从集群正在运行且能连接主集群。排除任务失败的原因后，在从集群的控制节点上执行 startClusterReplication()。',
    },
    limit: { unit: { en: 'min', zh: '分钟' }, min: 1, max: 1440, step: 1, stricter: 'lower' },
    standard: standard('critical', 60, 60, 5),
    nature: 'broken',
    ...OF_STREAMS,
    judge(scene: Scene, { threshold }: Setting): Observed[] {
      const replication = replicationOf(scene);
      if (replication?.halted.length) {
        const message = { en: 'Asynchronous replication has stopped.', zh: '异步复制已中断。' };
        return [
          { state: 'bad', message, seen: replication.failed[0]?.error || replication.halted.join(', ') },
        ];
      }
      if (!replication?.peers.length) return withoutPeers(replication);
      const silent = replication.peers.filter(
        ({ lagMs, silentMs = 0 }) => Math.min(lagMs, silentMs) >= (threshold ?? 0) * MINUTE_MS,
      );
      return [
        listing(
          '',
          silent.map(({ address }) => address),
          formatDuration(silent[0]?.silentMs ?? 0),
          (list) => ({
            en: `Tasks are waiting, but these slave clusters have stopped pulling: ${list.en}.`,
            zh: `有任务等待复制，但从集群 ${list.zh} 已停止拉取。`,
          }),
        ),
      ];
    },
  },
  'replication-behind': {
    name: { en: 'Replication behind', zh: '异步复制延迟' },
    explanation: {
      en: 'The oldest task that a slave cluster has not finished is older than the time set in this rule.',
      zh: '从集群尚未完成的最早任务，其等待时间已超过本规则设定的时长。',
    },
    remedy: {
      en: 'Check the network between the clusters and the load on the slave. The master’s data nodes must be running.',
      zh: '请检查主从集群之间的网络和从集群的负载，并确认主集群的数据节点都在运行。',
    },
    limit: { unit: { en: 'min', zh: '分钟' }, min: 1, max: 10_080, step: 1, stricter: 'lower' },
    standard: standard('warning', 60, 60, 10),
    nature: 'risk',
    ...OF_STREAMS,
    judge(scene: Scene, { threshold }: Setting): Observed[] {
      const replication = replicationOf(scene);
      if (!replication?.peers.length) return withoutPeers(replication);
      const late = replication.peers.filter(({ lagMs }) => lagMs >= (threshold ?? 0) * MINUTE_MS);
      return [
        listing(
          '',
          late.map(({ address }) => address),
          formatDuration(late[0]?.lagMs ?? 0),
          (list) => ({
            en: `Replication ${replication.role === 'master' ? 'to' : 'from'} ${list.en} is more than ${threshold} min behind.`,
            zh: `与 ${list.zh} 之间的异步复制延迟超过 ${threshold} 分钟。`,
          }),
        ),
      ];
    },
  },
} satisfies Checks;
