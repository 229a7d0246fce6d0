import type { Text } from '@/lib/core/text';
import { hasBacklog, nameOf } from '@/lib/monitoring/streams/paths';
import type { NodeStreams } from '@/lib/monitoring/streams/state';
import { type Checks, type Observed, type Scene, type Setting, standard } from './check';
import { aWorker, DOWN, details, follows, mildAfter } from './links';
import { allClear, listing } from './results';
import { OF_STREAMS, onNodes, streamsOf } from './streams';

interface Queue {
  name: string;
  depth: number;
  limit: number;
}

const queuesOf = ({ paths, queues }: NodeStreams): Queue[] => [
  ...[...paths.values()]
    .filter(({ read }) => hasBacklog(read, 1))
    .map(({ read }) => ({ name: nameOf(read), depth: read.queueDepth, limit: read.queueLimit ?? 0 })),
  ...queues.map(({ kind, to, depth, limit }) => ({
    name: `${kind === 'publish' ? 'pubConns' : 'persistWorkers'} ${to}`,
    depth,
    limit,
  })),
];

/** `load` is 1 at the rule's limit. The alert clears below `clearsAt`. */
function judgeQueues(
  alias: string,
  streams: NodeStreams,
  load: (queue: Queue) => number,
  clearsAt: number,
  message: (list: Text) => Text,
): Observed {
  const queues = queuesOf(streams).sort((a, b) => load(b) - load(a));
  const [worst] = queues;
  if (!worst || load(worst) < clearsAt) return allClear(alias);
  if (load(worst) < 1) return { ...allClear(alias), state: 'between' };
  const names = queues.filter((queue) => load(queue) >= 1).map(({ name }) => name);
  // Queues cross the limit all the time, and every new name would send the alert again.
  return {
    ...listing(alias, names, `${worst.name}: ${worst.depth} / ${worst.limit}`, message),
    names: undefined,
  };
}

export const queueChecks = {
  'stream-backlog': {
    name: { en: 'Stream backlog', zh: '流数据积压' },
    explanation: {
      en: 'A subscription, publishing or persistence queue holds at least the number of rows set in this rule. Rows that only wait for a full batch do not count. The alert clears below half of that number.',
      zh: '订阅、发布或持久化队列的深度达到本规则设定的行数。仅因未凑满 batchSize 而等待的不算积压。深度降到该值的一半以下后告警解除。',
    },
    remedy: {
      en: 'Find the queue on the Data → Streams page. Make the handler faster, raise its batchSize, or spread subscriptions over more threads with subExecutors.',
      zh: '请在“数据 → 流数据”页找到该队列，优化 handler、调大 batchSize，或调大 subExecutors 将订阅分散到更多线程。',
      targets: ['page streams'],
    },
    limit: { unit: { en: 'rows', zh: '行' }, min: 1, max: 1_000_000_000, step: 1, stricter: 'lower' },
    standard: standard('warning', 300, 60, 10_000),
    nature: 'risk',
    ...OF_STREAMS,
    causes: [follows(DOWN, mildAfter(aWorker)), details(['stream-stuck'])],
    judge(scene: Scene, { threshold }: Setting): Observed[] {
      const rows = threshold ?? 1;
      return onNodes(
        scene,
        streamsOf,
        (_, { deepest }) => deepest >= rows / 2,
        ({ alias }, streams) =>
          judgeQueues(
            alias,
            streams,
            ({ depth }) => depth / rows,
            0.5,
            (list) => ({
              en: `Messages are piling up on ${alias}: ${list.en}.`,
              zh: `${alias} 上出现消息积压：${list.zh}。`,
            }),
          ),
      );
    },
  },
  'stream-queue-full': {
    name: { en: 'Stream queue nearly full', zh: '流数据队列将满' },
    explanation: {
      en: 'A queue has reached the share of its limit set in this rule. Full queues block writes to the stream table.',
      zh: '队列深度占上限的比例达到本规则设定的百分比。队列写满后，流数据表的写入会被阻塞。',
    },
    remedy: {
      en: 'Find the queue on the Data → Streams page. Fix or unsubscribe the slow subscriber. For a persistence queue, check the disk.',
      zh: '请在“数据 → 流数据”页找到该队列，修复或取消消费过慢的订阅。如果是持久化队列，请检查磁盘。',
      targets: ['page streams'],
    },
    limit: { unit: { en: '%', zh: '%' }, min: 10, max: 100, step: 1, stricter: 'lower' },
    standard: standard('critical', 0, 60, 80),
    nature: 'broken',
    ...OF_STREAMS,
    causes: [details(['stream-stuck'])],
    judge(scene: Scene, { threshold }: Setting): Observed[] {
      const share = (threshold ?? 100) / 100;
      return onNodes(
        scene,
        streamsOf,
        (_, { fullest }) => fullest >= 0.9 * share,
        ({ alias }, streams) =>
          judgeQueues(
            alias,
            streams,
            ({ depth, limit }) => (limit ? depth / limit / share : 0),
            0.9,
            (list) => ({
              en: `Queues on ${alias} are nearly full: ${list.en}.`,
              zh: `${alias} 上的队列即将写满：${list.zh}。`,
            }),
          ),
      );
    },
  },
} satisfies Checks;
