import 'server-only';
import { parseToken } from '@/lib/core/findings/consent';
import { db, type Tx } from '@/lib/platform/db/client';

/** Returns the tokens of the findings that users accepted for a run. */
export async function acceptedFor(runId: string, tx: Tx = db()): Promise<string[]> {
  const run = await tx.run.findUnique({ where: { id: runId }, select: { accepted: true } });
  return Array.isArray(run?.accepted) ? run.accepted.map(String) : [];
}

/** Adds to what is accepted for a run: the findings of a resume, or the reasons of a pause, which only a user ends. */
export async function accept(runId: string, tokens: string[], tx: Tx = db()): Promise<void> {
  const accepted = [...new Set([...(await acceptedFor(runId, tx)), ...tokens])];
  await tx.run.update({ where: { id: runId }, data: { accepted } });
}

/** Returns the audit details that name accepted findings, each by its code, host and node. */
export function acceptedDetails(tokens: string[] = []): { accepted?: string[] } {
  const names = tokens.map(parseToken).map(({ rule, subject }) => [rule, ...subject].join(' '));
  return names.length > 0 ? { accepted: [...new Set(names)] } : {};
}
