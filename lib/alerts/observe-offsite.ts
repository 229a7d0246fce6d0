import type { Observed, Rule, Scene } from './types';

export function observeOffsite({ facts: { offsite = [] }, now }: Scene, { threshold }: Rule): Observed[] {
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
}
