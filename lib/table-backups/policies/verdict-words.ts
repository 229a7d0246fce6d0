import type { Text } from '@/lib/core/text';
import type { BackupVerdict } from './verdict';

type Tone = 'failed' | 'attention' | 'running' | 'stopped';

export const backupWords: Record<BackupVerdict, [Tone, Text]> = {
  damaged: ['failed', { en: 'newest backup damaged', zh: '最新备份已损坏' }],
  'no-policy': ['failed', { en: 'no policy', zh: '没有策略' }],
  'cannot-run': ['failed', { en: 'policy cannot run', zh: '策略无法执行' }],
  unreachable: ['failed', { en: 'newest backup unreachable', zh: '最新备份无法访问' }],
  overdue: ['failed', { en: 'backup overdue', zh: '备份逾期' }],
  'offsite-damaged': ['failed', { en: 'off-site copy damaged', zh: '异地副本已损坏' }],
  'rehearsal-failed': ['failed', { en: 'rehearsal failed', zh: '预演未通过' }],
  'not-rehearsed': ['attention', { en: 'rehearsal could not run', zh: '预演未能执行' }],
  'backup-failed': ['attention', { en: 'last backup failed', zh: '上次备份失败' }],
  'drill-failed': ['attention', { en: 'last drill failed', zh: '上次演练失败' }],
  'not-backed-up': ['attention', { en: 'not backed up yet', zh: '尚未备份' }],
  unverified: ['attention', { en: 'newest backup not verified', zh: '最新备份未校验' }],
  uncovered: ['attention', { en: 'some tables not covered', zh: '部分表未覆盖' }],
  expired: ['attention', { en: 'not verified recently', zh: '近期未校验' }],
  'offsite-unreachable': ['attention', { en: 'off-site copy unreachable', zh: '异地副本无法访问' }],
  'offsite-behind': ['attention', { en: 'not copied off site yet', zh: '尚未复制到异地' }],
  'offsite-expired': ['attention', { en: 'off-site copy not verified recently', zh: '异地副本近期未校验' }],
  'drill-overdue': ['attention', { en: 'drill overdue', zh: '演练逾期' }],
  'backed-up': ['running', { en: 'backed up', zh: '已备份' }],
  tested: ['running', { en: 'backed up and tested', zh: '已备份并通过演练' }],
  dropped: ['stopped', { en: 'dropped, still restorable', zh: '已删除，仍可恢复' }],
};
