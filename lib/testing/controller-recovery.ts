import { beforeAll, expect } from 'vitest';
import { killEverything } from '@/e2e/support/hosts';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { dataRecords } from '@/lib/cluster/records/node-data';
import { setSources, sources } from '@/lib/cluster/records/sources';
import { forbids } from '@/lib/core/findings/finding';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { recoverController } from '@/lib/table-backups/controller-recovery/operation';
import type { RecoveryInput } from '@/lib/table-backups/controller-recovery/types';
import { offsiteCopy } from '@/lib/table-backups/offsite/copy';
import { saveTarget } from '@/lib/table-backups/offsite-storage/targets';
import { fakeS3 } from './fake-s3';
import { ended } from './runs/plans';
import { everywhere } from './sandbox';
import { onHost } from './ssh/sandbox';
import { newPolicy } from './table-backups';
import { admin, beginAccepting, withWorld } from './world';

const NEW_SYSTEM = `${killEverything}
rm -rf /opt/dolphindb* /etc/systemd/system/ddb* /etc/systemd/system/*.wants/ddb* /etc/security/limits.d/*deck*
systemctl daemon-reload; userdel -rf dolphindb; true`;

/** Leaves a host as if its system had been installed again. */
export const lose = (host: number): Promise<string> => onHost(host, NEW_SYSTEM);

export async function succeeds(begun: Promise<string>): Promise<void> {
  expect((await ended(await begun)).error).toBeUndefined();
}

/** Returns what the review of a recovery asks or refuses, by rule. */
export async function found(input: RecoveryInput): Promise<Record<string, string>> {
  const { findings } = await review(recoverController, input);
  return Object.fromEntries(
    findings
      .filter((each) => each.accept || forbids(each))
      .map(({ rule, seen, message }) => [rule, seen || message.en]),
  );
}

export async function backUpOffsite(clusterId: string, nodeAlias: string): Promise<void> {
  const policyId = await newPolicy(clusterId, { nodeAlias });
  await succeeds(beginAccepting(tableBackup, { clusterId, policyId }, admin));
  const { id: pointId } = await db().restorePoint.findFirstOrThrow({ where: { policyId } });
  const { id: targetId } = await db().offsiteTarget.findFirstOrThrow();
  await succeeds(beginAccepting(offsiteCopy, { clusterId, pointId, targetId }, admin));
}

/** Like `withWorld`, with stored backups and passwords, and an off-site target. */
export function withRecoveryWorld(): void {
  let s3: Awaited<ReturnType<typeof fakeS3>>;
  withWorld(async () => {
    s3.close();
    await everywhere(NEW_SYSTEM);
  });
  beforeAll(async () => {
    setBackupStore(backupRecords);
    setSources({ ...sources(), dataRecords, consoleAccount });
    s3 = await fakeS3();
    await saveTarget({ name: 'vault', location: s3.location, secretKey: 'secret' }, admin);
  });
}
