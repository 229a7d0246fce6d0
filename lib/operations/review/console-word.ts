// A rollback stops the cluster, so the console asks for its name. Scripts roll back unattended, and are not asked.
import 'server-only';
import { db } from '@/lib/platform/db/client';

type Asked = { kind: string; input: { clusterId: string } };

export async function consoleReview<R extends { word?: string | undefined }>(
  { kind, input }: Asked,
  review: R,
): Promise<R> {
  if (review.word || kind !== 'upgrade-rollback') return review;
  const { name } = await db().cluster.findUniqueOrThrow({ where: { id: input.clusterId } });
  return { ...review, word: name };
}
