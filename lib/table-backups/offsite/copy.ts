import 'server-only';
import { z } from 'zod';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Case, Operation } from '@/lib/operations/operation';
import { harmless } from '@/lib/operations/review/words';
import { db } from '@/lib/platform/db/client';
import { Prisma } from '@/lib/platform/db/generated/client';
import { to } from '@/lib/runs/result';
import { clusterStage } from '@/lib/runs/steps';
import { type TargetName, targetById } from '@/lib/table-backups/offsite-storage/targets';
import { UNDAMAGED } from '@/lib/table-backups/restore-points/evidence';
import { reviewDirectory } from '@/lib/table-backups/restore-points/identity';
import { getPoint, type Point } from '@/lib/table-backups/restore-points/store';
import { POINT_NOTE } from '@/lib/table-backups/restore-points/words';
import { pruneTarget, uploadCopy } from './copy-actions';
import { inBackground, TRANSFER_MS, targetArgs } from './shared';

const Id = z.string().max(64);
const Input = z.object({ clusterId: Id, pointId: Id, targetId: Id });
type Input = z.infer<typeof Input>;

interface Facts {
  point: Point;
  target: TargetName;
  isCopied: boolean;
  directory: Finding[];
}

function validate({ cluster, facts: { point, target, isCopied, directory } }: Case<Input, Facts>): Finding[] {
  if (!UNDAMAGED.includes(point.status) || !point.policyId)
    return [
      finding.error('OFFSITE-POINT', {
        en: 'You can copy only undamaged restore points that belong to a backup policy of this cluster.',
        zh: '只能复制属于本集群备份策略且未损坏的恢复点。',
      }),
    ];
  const { hostId } = targetArgs(target);
  const near = finding.warning('OFFSITE-SAME-HOSTS', {
    en: 'The off-site target is on a host of this cluster. If you lose that host, you also lose the backup copy stored there.',
    zh: '该异地存储目标位于本集群的主机上。该主机一旦损毁，其上的备份副本也会丢失。',
  });
  const again = finding.info('OFFSITE-AGAIN', {
    en: 'This restore point is already in the off-site storage. Deck will check the files stored there and replace any that are damaged.',
    zh: '异地存储中已有该恢复点。Deck 将校验已存储的文件，并替换其中损坏的文件。',
  });
  return [
    ...directory,
    ...(cluster.hosts.some(({ id }) => id === hostId) ? [near] : []),
    ...(isCopied ? [again] : []),
  ];
}

/** Copies a restore point to an off-site target, or verifies and repairs the copy that is there. */
export const offsiteCopy: Operation<Input, Facts> = {
  kind: 'offsite-copy',
  policy: inBackground,
  help: {
    summary: { en: 'Copy a restore point off-site', zh: '将恢复点复制到异地' },
    notes: `${POINT_NOTE} \`targetId\` is the name or id of the policy’s off-site target.`,
  },
  example: { pointId: 'POINT_ID', targetId: 'archive' },
  outcome: {
    changes: { en: 'The restore point is copied to the off-site target.', zh: '将恢复点复制到异地存储。' },
    back: harmless,
  },
  clientEffect: 'from-plan',
  result: { text: { en: 'The off-site copy is complete.', zh: '异地副本已完成。' }, links: [to.offsite] },
  family: 'none',
  actions: [uploadCopy, pruneTarget],
  input: Input,
  title: ({ input: { pointId }, facts: { target } }) => ({
    en: `Copy restore point ${pointId} to ${target.name}`,
    zh: `将恢复点 ${pointId} 复制到 ${target.name}`,
  }),
  async gatherFacts({ id: clusterId }, { pointId, targetId }) {
    const { id, name, location } = await targetById(targetId, clusterId);
    const isCopied = (await db().offsiteCopy.count({ where: { targetId, pointId } })) > 0;
    const directory = location.kind === 'host' ? await reviewDirectory(location) : [];
    return { point: await getPoint(clusterId, pointId), target: { id, name, location }, isCopied, directory };
  },
  validate,
  plan({ facts: { point, isCopied, ...facts } }) {
    if (!point.policyId) return [];
    const common = { target: targetArgs(facts.target), pointId: point.id };
    return [
      clusterStage(
        uploadCopy,
        { en: 'Copy and verify the files', zh: '复制并校验文件' },
        { ...common, hostId: point.hostId, verifyAll: isCopied },
        TRANSFER_MS,
      ),
      clusterStage(
        pruneTarget,
        { en: 'Delete expired copies', zh: '删除过期副本' },
        { ...common, policyId: point.policyId },
        TRANSFER_MS,
      ),
    ];
  },
  async record(tx, { input: { targetId, pointId }, facts: { point } }, run) {
    const policyId = point.policyId ?? '';
    const data = { targetId, pointId, runId: run.id, error: Prisma.DbNull, at: new Date() };
    await tx.offsiteAttempt.upsert({ where: { policyId }, create: { policyId, ...data }, update: data });
  },
};
