import { formatDuration } from '@/lib/core/format/units';
import { current, type ReplicationState } from '@/lib/monitoring/streams/state';
import { allClear, listing } from './listing';
import type { Observed, Rule, Scene } from './types';

const MINUTE_MS = 60_000;

const replicationOf = ({ facts, now }: Scene): ReplicationState | null | undefined =>
  facts.streams && current(facts.streams.replication, now);

/** A master that has just started lists no slaves, which says nothing about them. */
function withoutPeers(replication: ReplicationState | null | undefined): Observed[] {
  return replication === null ? [allClear('')] : [];
}

export function observeReplicationStop(scene: Scene, { threshold }: Rule): Observed[] {
  const replication = replicationOf(scene);
  if (replication?.halted.length) {
    const message = { en: 'Asynchronous replication has stopped.', zh: '异步复制已中断。' };
    return [{ state: 'bad', message, seen: replication.failed[0]?.error || replication.halted.join(', ') }];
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
}

export function observeReplicationLag(scene: Scene, { threshold }: Rule): Observed[] {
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
}
