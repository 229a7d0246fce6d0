import { type Checks, type Observed, type Scene, type Setting, standard } from './check';
import { scheduleWaits } from './excuses';

export const offsiteChecks = {
  'offsite-behind': {
    name: { en: 'Off-site copy overdue', zh: '异地副本滞后' },
    explanation: {
      en: 'A policy’s last copy failed, or a restore point has waited longer than this rule allows to be copied off site. No newer restore point has been copied either.',
      zh: '策略最近一次复制失败，或某个恢复点超过规则设定的小时数仍未复制到异地存储目标，之后的恢复点也均未复制。',
    },
    remedy: {
      en: 'Open the cluster’s Backups → Off-site page to see why copying failed.',
      zh: '请在集群的“备份 → 异地副本”页查看复制失败的原因。',
      targets: ['page offsite-copies'],
    },
    limit: { unit: { en: 'h', zh: '小时' }, min: 1, max: 720, step: 1, stricter: 'lower' },
    standard: standard('warning', 0, 0, 12),
    nature: 'risk',
    source: 'backups',
    page: 'backups/offsite',
    isExcused: scheduleWaits,
    isOver: () => true,
    judge({ facts: { offsite = [] }, now }: Scene, { threshold }: Setting): Observed[] {
      return offsite.map(({ policyName, behindSince = now, pendingPointId, attempt }): Observed => {
        const hasFailed = attempt?.status === 'failed';
        if (hasFailed && attempt.runId) {
          const message = {
            en: `The last off-site copy for the backup policy ${policyName} failed.`,
            zh: `策略 ${policyName} 最近一次异地复制失败。`,
          };
          return { subject: policyName, state: 'bad', message, seen: '' };
        }
        // A new attempt proves nothing until it has succeeded.
        const inTime = pendingPointId && !hasFailed ? 'between' : 'good';
        const hours = Math.floor((now - behindSince) / 3_600_000);
        return {
          subject: policyName,
          state: hours >= (threshold ?? 1) ? 'bad' : inTime,
          message: {
            en: `A restore point of the backup policy ${policyName} is ${hours} h old and has not been copied off site.`,
            zh: `策略 ${policyName} 在 ${hours} 小时前生成的恢复点尚未复制到异地。`,
          },
          seen: '',
        };
      });
    },
  },
} satisfies Checks;
