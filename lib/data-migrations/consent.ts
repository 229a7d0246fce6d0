import 'server-only';
import { itemToken, tokenOf } from '@/lib/core/findings/consent';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import { inPages } from './pages';

const OLD_KEY = /^([\w-]+)\|([^|]*)\|([^|#]*)(?:#([^|]*))?(?:\|(.*))?$/s;

/** Converts `CODE|HOST|NODE#FINGERPRINT|ITEM`. Without a fingerprint or an item, it no longer accepts any stake. */
function tokenIn(key: string): string {
  const [, rule, host, alias, fingerprint, item] = OLD_KEY.exec(key) ?? [];
  if (!rule) return key;
  const stake = item ?? fingerprint;
  return stake === undefined ? tokenOf({ rule, host, alias }) : itemToken({ rule, host, alias }, stake);
}

export async function convertRunKeys(): Promise<void> {
  for await (const { id, accepted } of inPages((page) =>
    db().run.findMany({ ...page, select: { id: true, accepted: true } }),
  )) {
    const keys = Array.isArray(accepted) ? accepted.map(String) : [];
    if (keys.some((key) => OLD_KEY.test(key)))
      await db().run.update({ where: { id }, data: { accepted: keys.map(tokenIn) } });
  }
}

interface OldFinding {
  covers?: string[];
  fingerprint?: string;
  extent?: string;
  asHazard?: string;
}

function withCovers({ fingerprint, extent, asHazard, ...rest }: OldFinding): OldFinding {
  const digests = [fingerprint, extent].filter((each) => each !== undefined);
  return digests.length > 0 ? { ...rest, covers: [...(rest.covers ?? []), ...digests] } : rest;
}

export async function convertApprovedFindings(): Promise<void> {
  for await (const { id, reviewed } of inPages((page) =>
    db().changeRequest.findMany({ ...page, select: { id: true, reviewed: true } }),
  )) {
    const review = reviewed as unknown as { findings: OldFinding[] };
    if (review.findings.some((each) => each.fingerprint || each.extent || each.asHazard))
      await db().changeRequest.update({
        where: { id },
        data: { reviewed: json({ ...review, findings: review.findings.map(withCovers) }) },
      });
  }
}
