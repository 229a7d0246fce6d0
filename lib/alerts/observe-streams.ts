// One alert covers a node. Its subscriptions share threads and fail together, and there may be thousands.
import { describeMissing } from '@/lib/cluster/workloads/missing';
import type { Text } from '@/lib/core/text';
import { hasBacklog, nameOf, type Path } from '@/lib/monitoring/streams/paths';
import { isReported } from '@/lib/monitoring/streams/reported';
import { current, type NodeStreams, type Reading, type WatchedNode } from '@/lib/monitoring/streams/state';
import type { EngineRow } from '@/lib/monitoring/streams/view-types';
import { parseTopic } from '@/lib/protocols/dolphindb/stream-topic';
import { allClear, listing } from './listing';
import type { Observed, Rule, Scene } from './types';

/** Observes the nodes with a current reading. Those that `isSuspect` rejects are good. */
function onNodes<T>(
  { facts, busy, stopped, tracked, now }: Scene,
  readingOf: (node: WatchedNode) => Reading<T>,
  isSuspect: (node: WatchedNode, value: T) => boolean,
  judge: (node: WatchedNode, value: T) => Observed,
): Observed[] {
  const all: Observed[] = [];
  for (const node of facts.streams?.nodes.values() ?? []) {
    const value = current(readingOf(node), now);
    if (!value || busy.has(node.alias) || stopped.has(node.alias)) continue;
    if (isSuspect(node, value)) all.push(judge(node, value));
    else if (tracked?.has(node.alias) ?? true) all.push(allClear(node.alias));
  }
  return all;
}

const streamsOf = ({ streams }: WatchedNode): Reading<NodeStreams> => streams;
const isTroubled = ({ activity }: WatchedNode): boolean => activity === 'troubled';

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

export function observeBacklog(scene: Scene, { threshold }: Rule): Observed[] {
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
}

export function observeFullQueues(scene: Scene, { threshold }: Rule): Observed[] {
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
}

const namesOf = (paths: Path[]): string[] => paths.map(({ read }) => nameOf(read));

export function observeFailing(scene: Scene): Observed[] {
  return onNodes(scene, streamsOf, isTroubled, ({ alias }, { paths }) => {
    const failing = [...paths.values()].filter(({ isFailing }) => isFailing);
    return listing(alias, namesOf(failing), failing[0]?.read.lastError ?? '', (list) => ({
      en: `Handlers are failing on ${alias}: ${list.en}.`,
      zh: `${alias} 上的订阅处理失败：${list.zh}。`,
    }));
  });
}

export function observeStuck(scene: Scene): Observed[] {
  return onNodes(scene, streamsOf, isTroubled, ({ alias }, { paths }) => {
    const stuck = [...paths.values()].filter(({ isStuck }) => isStuck);
    return listing(alias, namesOf(stuck), `queueDepth: ${stuck[0]?.read.queueDepth}`, (list) => ({
      en: `Messages are waiting on ${alias}, but none are processed: ${list.en}.`,
      zh: `${alias} 上的订阅有消息等待，但没有被处理：${list.zh}。`,
    }));
  });
}

export function observeLost(scene: Scene): Observed[] {
  const { busy, stopped, facts } = scene;
  return onNodes(scene, streamsOf, isTroubled, ({ alias, remembered }) => {
    const gone = [...remembered.lost, ...remembered.paths.filter(({ isDisconnected }) => isDisconnected)]
      .filter(({ topic }) => !isReported(facts.missingWork ?? [], alias, topic))
      .map(({ topic }) => parseTopic(topic));
    const unplanned = gone.filter(({ publisher }) => !busy.has(publisher) && !stopped.has(publisher));
    if (gone.length > 0 && unplanned.length === 0) return { ...allClear(alias), state: 'between' };
    return listing(alias, unplanned.map(nameOf), '', (list) => ({
      en: `${alias} no longer receives these subscriptions: ${list.en}.`,
      zh: `${alias} 已收不到以下订阅的数据：${list.zh}。`,
    }));
  });
}

function judgeEngines(alias: string, engines: EngineRow[]): Observed {
  const failed = engines.filter(({ isFailed }) => isFailed);
  return listing(
    alias,
    failed.map(({ name }) => name),
    failed[0]?.error ?? '',
    (list) =>
      alias
        ? { en: `Engines have failed on ${alias}: ${list.en}.`, zh: `${alias} 上的引擎故障：${list.zh}。` }
        : { en: `Orca graphs have failed: ${list.en}.`, zh: `Orca 流图故障：${list.zh}。` },
  );
}

export function observeEngines(scene: Scene): Observed[] {
  const { facts, busy, now } = scene;
  // Orca reschedules its graphs while a run restarts nodes.
  const graphs = facts.streams && busy.size === 0 && current(facts.streams.graphs, now);
  return [
    ...onNodes(
      scene,
      ({ engines }) => engines,
      isTroubled,
      ({ alias }, engines) => judgeEngines(alias, engines),
    ),
    ...(graphs ? [judgeEngines('', graphs)] : []),
  ];
}

export function observeMissingWork({ facts }: Scene): Observed[] {
  return (facts.missingWork ?? []).map((row) => ({
    subject: row.alias,
    state: 'bad',
    message: describeMissing(row),
    seen: row.scriptError ?? '',
    names: [
      ...row.items.map(({ kind, name }) => `${kind} ${name}`),
      ...(row.scriptError ? ['script'] : []),
      ...(row.unchecked ? ['unchecked'] : []),
    ],
  }));
}
