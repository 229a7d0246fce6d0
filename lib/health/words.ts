import type { Text } from '@/lib/core/text';
import type { Area, Level, Verdict } from './types';

export const verdictWords: Record<Verdict, Text> = {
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
  hosts: { en: 'Hosts', zh: '主机' },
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
