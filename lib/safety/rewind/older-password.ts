import 'server-only';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { db } from '@/lib/platform/db/client';

/** Asks for confirmation if metadata of this time may not know the password with which Deck starts the nodes. */
export async function olderPasswordFindings(clusterId: string, takenAt: Date): Promise<Finding[]> {
  const where = { id: clusterId, consolePasswordAt: { gt: takenAt } };
  const changed = await db().cluster.findFirst({ where, select: { consoleUser: true } });
  if (!changed) return [];
  return [
    finding.error('RESTORE-PASSWORD', {
      en: `The password that Deck uses for ${changed.consoleUser} was saved after this backup. The restored cluster accepts only the accounts and passwords from the time of the backup. If they differ, the run stops with the data and compute nodes down.`,
      zh: `Deck 所用账户 ${changed.consoleUser} 的密码是在该备份之后保存的。恢复后，集群只接受备份时的账户和密码。若两者不同，任务将中止，数据节点和计算节点会保持停止。`,
      accept: 'read',
      remedy: {
        en: 'Continue only if you know an administrator’s password from that time. When the run stops, enter it under “Account that Deck uses” on the Data → Accounts page, and resume the run. Then change the password again.',
        zh: '只有知道备份时的管理员密码才可继续。任务中止后，请在“数据 → 账户”页的“Deck 使用的账户”中输入该密码并继续任务，之后再重新修改密码。',
        targets: ['page accounts'],
      },
    }),
  ];
}
