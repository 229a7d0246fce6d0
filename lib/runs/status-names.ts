import type { Text } from '@/lib/core/text';
import type { RunStatus, StepStatus } from './view';

export const runNames: Record<RunStatus, Text> = {
  queued: { en: 'queued', zh: '排队中' },
  running: { en: 'running', zh: '执行中' },
  cancelling: { en: 'cancelling', zh: '正在取消' },
  paused: { en: 'paused', zh: '已暂停' },
  succeeded: { en: 'succeeded', zh: '成功' },
  failed: { en: 'failed', zh: '失败' },
  cancelled: { en: 'cancelled', zh: '已取消' },
  interrupted: { en: 'interrupted', zh: '已中断' },
};

export const stepNames: Record<StepStatus, Text> = {
  pending: { en: 'waiting', zh: '等待' },
  running: { en: 'running', zh: '执行中' },
  succeeded: { en: 'done', zh: '完成' },
  skipped: { en: 'already done', zh: '已满足' },
  failed: { en: 'failed', zh: '失败' },
  cancelled: { en: 'cancelled', zh: '已取消' },
  interrupted: { en: 'interrupted', zh: '已中断' },
};

export const leftOutName: Text = { en: 'left out', zh: '已跳过' };

export const warningName: Text = { en: 'finished with a warning', zh: '已完成，有警告' };
