import 'server-only';
import { isInUse, rulesOf } from '@/lib/change-control/rules';
import { rulesPath } from '@/lib/change-control/words';
import { storedZoneWarning } from '@/lib/core/format/typed-zone';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { cronProblem } from '@/lib/table-backups/restore-points/schedule';

export interface ScheduleWarning {
  subject: Text;
  text: Text;
  /** The page where it can be corrected. */
  href: string;
}

const schedulesOf = sharedValue('page-schedules', async (clusterId) => ({
  rules: await rulesOf(clusterId),
  policies: await db().backupPolicy.findMany({
    where: { clusterId },
    select: { name: true, timeZone: true, cron: true, drillCron: true },
    orderBy: { name: 'asc' },
  }),
}));

/** Returns a cluster's stored zones and cron expressions that Deck still follows, but would no longer accept. */
export async function scheduleWarnings(clusterId: string): Promise<ScheduleWarning[]> {
  const now = Date.now();
  const { rules, policies } = await schedulesOf(clusterId);
  const warnings: ScheduleWarning[] = [];
  const ofRules = isInUse({ ...rules, approval: false }) && storedZoneWarning(rules.timeZone, now);
  if (ofRules)
    warnings.push({
      subject: { en: 'Freeze windows', zh: '冻结时段' },
      text: ofRules,
      href: rulesPath(clusterId),
    });
  for (const { name, timeZone, cron, drillCron } of policies) {
    const text =
      storedZoneWarning(timeZone, now) ||
      (cron && cronProblem(cron)) ||
      (drillCron && cronProblem(drillCron));
    const subject = { en: `Backup policy ${name}`, zh: `备份策略 ${name}` };
    if (text) warnings.push({ subject, text, href: `/clusters/${clusterId}/backups/tables` });
  }
  return warnings;
}
