// One alert covers a node. Its subscriptions share threads and fail together, and there may be thousands.

import { nameOf, type Path } from '@/lib/monitoring/streams/paths';
import { isReported } from '@/lib/monitoring/streams/reported';
import {
  current,
  type LastResponse,
  type NodeStreams,
  type WatchedNode,
} from '@/lib/monitoring/streams/state';
import type { EngineRow } from '@/lib/monitoring/streams/view-types';
import { parseTopic } from '@/lib/protocols/dolphindb/stream-topic';
import { type Check, type Checks, type Observed, type Scene, standard } from './check';
import { excuseFor, isRestartingNodes } from './excuses';
import { aWorker, DOWN, follows, mildAfter, soonAfter, UNWRITABLE } from './links';
import { allClear, hasLeft, isIgnored, listing } from './results';

export const OF_STREAMS: Pick<Check, 'source' | 'page' | 'isOver'> = {
  source: 'streams',
  page: ({ subject }) => `streams?${new URLSearchParams({ filter: subject })}`,
  isOver: hasLeft,
};

/** Observes the nodes with a current reading. Those that `isSuspect` rejects are good. */
export function onNodes<T>(
  scene: Scene,
  readingOf: (node: WatchedNode) => LastResponse<T>,
  isSuspect: (node: WatchedNode, value: T) => boolean,
  judge: (node: WatchedNode, value: T) => Observed,
): Observed[] {
  const all: Observed[] = [];
  for (const node of scene.facts.streams?.nodes.values() ?? []) {
    const value = current(readingOf(node), scene.now);
    if (!value || excuseFor(scene, node.alias)) continue;
    if (isSuspect(node, value)) all.push(judge(node, value));
    else if (!isIgnored(scene, node.alias)) all.push(allClear(node.alias));
  }
  return all;
}

export const streamsOf = ({ streams }: WatchedNode): LastResponse<NodeStreams> => streams;

const isTroubled = ({ activity }: WatchedNode): boolean => activity === 'troubled';

const namesOf = (paths: Path[]): string[] => paths.map(({ read }) => nameOf(read));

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

export const streamChecks = {
  'stream-failing': {
    name: { en: 'Handler failing', zh: '订阅处理失败' },
    explanation: {
      en: 'A subscription’s handler has failed on new messages. The alert clears once it processes messages without an error.',
      zh: '订阅的 handler 处理新消息时出错。handler 重新正常处理消息后告警解除。',
    },
    remedy: {
      en: 'Read the last error on the Data → Streams page and fix the handler or the data. Check whether the failed messages must be replayed.',
      zh: '请在“数据 → 流数据”页查看最近的错误，修复 handler 或数据，并确认失败的消息是否需要重放。',
      targets: ['page streams'],
    },
    standard: standard('warning', 0, 300),
    nature: 'broken',
    ...OF_STREAMS,
    causes: [follows(UNWRITABLE, soonAfter)],
    judge(scene: Scene): Observed[] {
      return onNodes(scene, streamsOf, isTroubled, ({ alias }, { paths }) => {
        const failing = [...paths.values()].filter(({ isFailing }) => isFailing);
        return listing(alias, namesOf(failing), failing[0]?.read.lastError ?? '', (list) => ({
          en: `Handlers are failing on ${alias}: ${list.en}.`,
          zh: `${alias} 上的订阅处理失败：${list.zh}。`,
        }));
      });
    },
  },
  'stream-stuck': {
    name: { en: 'Subscription stuck', zh: '订阅卡住' },
    explanation: {
      en: 'Messages are waiting, but the subscription has processed none for a minute plus twice its throttle.',
      zh: '队列中有消息，但订阅持续未处理任何消息，时长超过一分钟加两倍 throttle。',
    },
    remedy: {
      en: 'Check what the handler is waiting for, such as a database write. One blocked handler holds up every subscription on its thread.',
      zh: '请检查 handler 在等待什么（如写库）。一个 handler 阻塞，同一线程上的所有订阅都会停顿。',
    },
    standard: standard('critical', 120, 60),
    nature: 'broken',
    ...OF_STREAMS,
    judge(scene: Scene): Observed[] {
      return onNodes(scene, streamsOf, isTroubled, ({ alias }, { paths }) => {
        const stuck = [...paths.values()].filter(({ isStuck }) => isStuck);
        return listing(alias, namesOf(stuck), `queueDepth: ${stuck[0]?.read.queueDepth}`, (list) => ({
          en: `Messages are waiting on ${alias}, but none are processed: ${list.en}.`,
          zh: `${alias} 上的订阅有消息等待，但没有被处理：${list.zh}。`,
        }));
      });
    },
  },
  'stream-lost': {
    name: { en: 'Subscription lost', zh: '订阅丢失' },
    explanation: {
      en: 'A subscription has disappeared from its node, or its publisher no longer lists it.',
      zh: '订阅已从节点上消失，或发布节点上已没有该订阅。',
    },
    remedy: {
      en: 'Subscribe again. If it was removed on purpose, select “No longer needed” on the Data → Streams page.',
      zh: '请重新订阅。如果是主动取消的，请在“数据 → 流数据”页点击“不再需要”。',
      targets: ['POST /clusters/{clusterId}/streams/dismiss-lost'],
    },
    standard: standard('warning', 120, 0),
    nature: 'broken',
    ...OF_STREAMS,
    causes: [follows(DOWN, mildAfter(aWorker))],
    judge(scene: Scene): Observed[] {
      return onNodes(scene, streamsOf, isTroubled, ({ alias, remembered }) => {
        const gone = [...remembered.lost, ...remembered.paths.filter(({ isDisconnected }) => isDisconnected)]
          .filter(({ topic }) => !isReported(scene.facts.missingWork ?? [], alias, topic))
          .map(({ topic }) => parseTopic(topic));
        const unplanned = gone.filter(({ publisher }) => !excuseFor(scene, publisher));
        if (gone.length > 0 && unplanned.length === 0) return { ...allClear(alias), state: 'between' };
        return listing(alias, unplanned.map(nameOf), '', (list) => ({
          en: `${alias} no longer receives these subscriptions: ${list.en}.`,
          zh: `${alias} 已收不到以下订阅的数据：${list.zh}。`,
        }));
      });
    },
  },
  'stream-engine-failed': {
    name: { en: 'Engine or graph failed', zh: '引擎或流图故障' },
    explanation: {
      en: 'A streaming engine has the status FATAL, or an Orca graph has the status failed or error.',
      zh: '流计算引擎的状态为 FATAL，或 Orca 流图的状态为 failed 或 error。',
    },
    remedy: {
      en: 'Read the error on the Data → Streams page and fix its cause. Then recreate the engine or resubmit the graph.',
      zh: '请在“数据 → 流数据”页查看错误并排除原因，然后重建引擎或重新提交流图。',
      targets: ['page streams'],
    },
    standard: standard('critical', 60, 60),
    nature: 'broken',
    ...OF_STREAMS,
    judge(scene: Scene): Observed[] {
      const { facts, now } = scene;
      // Orca reschedules its graphs while a run restarts nodes.
      const graphs = facts.streams && !isRestartingNodes(scene) && current(facts.streams.graphs, now);
      return [
        ...onNodes(
          scene,
          ({ engines }) => engines,
          isTroubled,
          ({ alias }, engines) => judgeEngines(alias, engines),
        ),
        ...(graphs ? [judgeEngines('', graphs)] : []),
      ];
    },
  },
} satisfies Checks;
