// A review can stay open while another user edits the cluster. Its confirmation must not cover that edit.
import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { db } from '@/lib/platform/db/client';
import type { HandEdit } from '@/lib/runs/outline-view';

/** Returns a hash of the stored choices that plans are made from. Take it before the plan is made. */
export async function choicesOf(id: string): Promise<string> {
  const select = { spec: true, installDir: true, packageId: true, licenceId: true };
  return sha256(JSON.stringify(await db().cluster.findUnique({ where: { id }, select })));
}

/** Returns a hash of what a review rests on: the stored choices, and the hand edits that it lists. */
export const basisOf = (choices: string, edits: HandEdit[] = []): string =>
  sha256(JSON.stringify([choices, edits.map(({ file, name, after }) => [file, name, after])]));

/** Returns one basis for the reviews of several clusters. */
export const jointBasis = (all: { basis: string }[]): string => sha256(all.map(({ basis }) => basis).join());

export function requireBasis(present: string, reviewed: string | undefined): void {
  if (reviewed === undefined || reviewed === present) return;
  throw new AppError('CHANGE-REVIEW-OUTDATED', {
    en: 'Nothing was started, because the cluster’s settings have changed since you opened this review.',
    zh: '打开本次预览之后，集群的设置已被修改，因此未执行任何操作。',
    remedy: { en: 'Read the updated review, and confirm again.', zh: '请查看更新后的内容，然后再次确认。' },
  });
}
