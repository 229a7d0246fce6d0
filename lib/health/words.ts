import { counted, type Text } from '@/lib/core/text';
import type { Area, Attention, HealthSummary, HealthVerdict, Level } from './types';

export const verdictWords: Record<HealthVerdict, Text> = {
  critical: { en: 'Critical', zh: '严重' },
  warning: { en: 'Needs attention', zh: '需要关注' },
  unknown: { en: 'Not fully checked', zh: '未完全检查' },
  healthy: { en: 'Healthy', zh: '健康' },
};

export const levelWords: Record<Level, Text> = {
  critical: { en: 'Critical', zh: '严重' },
  warning: { en: 'Warning', zh: '警告' },
  unknown: { en: 'Not checked', zh: '未检查' },
  info: { en: 'Note', zh: '提示' },
};

export const areaWords: Record<Area, Text> = {
  nodes: { en: 'Nodes', zh: '节点' },
  readiness: { en: 'Start files, disks and network', zh: '启动文件、磁盘与网络' },
  tables: { en: 'Table access', zh: '库表读写' },
  hosts: { en: 'Hosts', zh: '主机' },
  containers: { en: 'Containers', zh: '容器' },
  configuration: { en: 'Configuration', zh: '配置' },
  backups: { en: 'Backups', zh: '备份' },
  replicas: { en: 'Replicas', zh: '副本' },
  streams: { en: 'Streams and jobs', zh: '流数据与作业' },
  logs: { en: 'Logs', zh: '日志' },
  licence: { en: 'Licence', zh: '授权许可' },
  services: { en: 'Start at boot', zh: '开机自启' },
  compatibility: { en: 'Compatibility', zh: '兼容性' },
  inspection: { en: 'Inspection', zh: '巡检' },
  notifications: { en: 'Alert channels', zh: '告警通知' },
  runs: { en: 'Runs', zh: '任务' },
};

/** Returns what a cluster's configuration needs, each with the page where one acts. */
export function configWords({ restarts, drift }: Attention): { text: Text; page: string; isDue: boolean }[] {
  const restart = { en: `${counted(restarts, 'node')} to restart`, zh: `${restarts} 个节点待重启` };
  const due = [
    ...(restarts > 0 ? [{ text: restart, page: 'config/revisions', isDue: true }] : []),
    ...(drift
      ? [{ text: { en: `drift (${drift})`, zh: `${drift} 项漂移` }, page: 'config/drift', isDue: true }]
      : []),
  ];
  const calm = drift === null ? { en: 'not checked', zh: '未检查' } : { en: 'no drift', zh: '无漂移' };
  return due.length > 0 ? due : [{ text: calm, page: 'config/drift', isDue: false }];
}

/** Such as "1 critical problem, 2 warnings". */
export function countWords({ counts }: Pick<HealthSummary, 'counts'>): Text {
  const { critical, warning, unknown, accepted } = counts;
  const parts = [
    critical && { en: counted(critical, 'critical problem'), zh: `${critical} 个严重问题` },
    warning && { en: counted(warning, 'warning'), zh: `${warning} 个警告` },
    unknown && { en: `${counted(unknown, 'area')} not checked`, zh: `${unknown} 项未检查` },
    accepted && { en: counted(accepted, 'accepted risk'), zh: `${accepted} 项已接受的风险` },
  ].filter((part) => part !== 0);
  if (parts.length === 0) return { en: 'No problems found', zh: '未发现问题' };
  return { en: parts.map(({ en }) => en).join(', '), zh: parts.map(({ zh }) => zh).join('，') };
}
