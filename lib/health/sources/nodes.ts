import type { Scene } from '@/lib/alerts/checks/check';
import { excuseFor } from '@/lib/alerts/checks/excuses';
import { follows, overlaps } from '@/lib/alerts/checks/links';
import type { Text } from '@/lib/core/text';
import type { ClusterStatus, NodeStatus } from '@/lib/monitoring/status/types';
import { headlineOf, serviceOf } from '@/lib/state/service';
import type { HealthFacts } from '../facts';
import type { Gap, Problem, Source } from '../problem';

const STALE_MS = 60_000;
const stale: Text = { en: 'Deck has no current status of the nodes.', zh: 'Deck 未获取到节点的最新状态。' };
const noMetrics: Text = {
  en: 'DolphinDB does not report memory and disk use now.',
  zh: 'DolphinDB 当前未提供内存和磁盘用量。',
};
const inRun: Text = { en: 'A run is stopping or starting this node.', zh: '任务正在停止或启动该节点。' };
const notUp: Text = { en: 'This node has not responded yet.', zh: '该节点尚未响应。' };
const noLicence: Text = {
  en: 'No running node has reported its licence.',
  zh: '尚无运行中的节点报告其授权许可。',
};

/** Covers the states that raise no alert, although the node does no work. */
function outOfService({ alias, health }: NodeStatus, scene: Scene): Problem[] {
  const excuse = excuseFor(scene, alias);
  if (health === 'running' || (excuse ? excuse !== 'stopped' : health !== 'paused')) return [];
  return [
    {
      key: 'node-stopped',
      area: 'nodes',
      subject: alias,
      at: scene.status?.at,
      href: '',
      nature: 'broken',
      advice: 'always',
      causes: [follows(['nodes-out'], overlaps)],
      level: 'warning',
      title: { en: 'Node out of service', zh: '节点已停止服务' },
      message:
        health === 'paused'
          ? { en: `DolphinDB reports ${alias} as paused.`, zh: `DolphinDB 报告 ${alias} 已暂停。` }
          : { en: `${alias} was stopped in Deck.`, zh: `${alias} 已通过 Deck 停止。` },
      remedy: {
        en: 'Start or restart the node. If it should stay out of service, accept the risk.',
        zh: '请启动或重启该节点。如需保持现状，请接受该风险。',
      },
    },
  ];
}

function statusGaps(status: ClusterStatus, scene: Scene): Gap[] {
  const { now, state } = scene;
  const isStale = now - status.at > Math.max(STALE_MS, 2 * status.intervalMs);
  if (isStale || status.source === 'none' || status.nodes.length === 0)
    return [{ subject: '', why: stale, nature: 'broken' }];
  const service = serviceOf(state);
  const isUnknown = service.reads === 'unknown' || service.writes === 'unknown';
  return [
    ...(isUnknown ? [{ subject: '', why: headlineOf(service) }] : []),
    ...(status.source === 'leader' ? [] : [noMetrics, ...status.problems]).map((why) => ({
      subject: '',
      why,
    })),
    ...status.nodes.flatMap(({ alias: subject, health, unconfirmed }) => {
      if (health !== 'running' && excuseFor(scene, subject) === 'run') return [{ subject, why: inRun }];
      return unconfirmed || health === 'starting' || health === 'unknown' ? [{ subject, why: notUp }] : [];
    }),
  ];
}

export function nodeSource({ scene }: HealthFacts): Source {
  const { status } = scene;
  const at = status?.at;
  return {
    problems: status?.nodes.flatMap((node) => outOfService(node, scene)) ?? [],
    checks: [
      { name: 'nodes', at, gaps: status ? statusGaps(status, scene) : [] },
      { name: 'licence', at, gaps: status?.licenceExpires ? [] : [{ subject: '', why: noLicence }] },
    ],
  };
}
