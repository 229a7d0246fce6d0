// A rollback stops the cluster, so the console asks for its name. Scripts roll back unattended, and are not asked.
import 'server-only';
import type { Consent } from '@/lib/core/consent';
import { db } from '@/lib/platform/db/client';

type Asked = { kind: string; input: { clusterId: string } };

async function nameToType({ kind, input }: Asked): Promise<string | undefined> {
  if (kind !== 'upgrade-rollback') return undefined;
  return (await db().cluster.findUnique({ where: { id: input.clusterId }, select: { name: true } }))?.name;
}

export async function consoleReview<R extends { word?: string | undefined }>(
  asked: Asked,
  review: R,
): Promise<R> {
  const word = review.word ?? (await nameToType(asked));
  return word ? { ...review, word } : review;
}

/** The name accepts the routine findings, as any typed word does. */
export async function consoleConsent<C extends Consent>(asked: Asked, consent: C): Promise<C> {
  return consent.word && consent.word === (await nameToType(asked)) ? { ...consent, routine: true } : consent;
}
