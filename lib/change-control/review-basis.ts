// A review can stay open while another user edits the cluster. Its confirmation must not cover that edit.
import 'server-only';
import { AppError } from '@/lib/core/errors';
import { sha256 } from '@/lib/core/sha256';
import { db } from '@/lib/platform/db/client';

/** Returns a hash of the stored choices that plans are made from. */
export async function basisOf(id: string): Promise<string> {
  const select = { spec: true, installDir: true, packageId: true, licenceId: true };
  return sha256(JSON.stringify(await db().cluster.findUnique({ where: { id }, select })));
}

export async function requireBasis(clusterId: string, reviewed: string | undefined): Promise<void> {
  if (reviewed === undefined || reviewed === (await basisOf(clusterId))) return;
  throw new AppError('CHANGE-REVIEW-OUTDATED', {
    en: 'Nothing was started, because the cluster’s settings have changed since you opened this review.',
    zh: '打开本次审阅之后，集群的设置已被修改，因此未执行任何操作。',
    remedy: { en: 'Read the updated review, and confirm again.', zh: '请查看更新后的内容，然后再次确认。' },
  });
}
