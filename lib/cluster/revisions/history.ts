import 'server-only';
import type { ConfigChange } from '@/lib/core/config/document';
import { readdress } from '@/lib/core/config/readdress';
import { AppError } from '@/lib/core/errors/errors';
import { MAX_STORED_INTEGER } from '@/lib/core/input/stored-integer';
import { type Locale, pick } from '@/lib/core/text';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { editsOf } from './edits';
import { revertNote } from './notes';
import { revertDocuments } from './revert';
import {
  failUnappliedRevisions,
  isRescannedSince,
  newestRevisions,
  revisionOf,
  type StoredRevision,
} from './store';
import type { ListedRevision, RevisionSummary, RevisionView } from './types';
import { configView } from './view';

const MAX_LISTED = 500;
const MAX_EDITS = 20;

function summary(revision: StoredRevision): RevisionSummary {
  const { number, kind, status, note, author, createdAt, appliedAt, revertOf, runId, changes, restart } =
    revision;
  return {
    number,
    kind,
    status,
    note,
    author,
    createdAt: createdAt.toISOString(),
    ...(appliedAt ? { appliedAt: appliedAt.toISOString() } : {}),
    ...(revertOf === null ? {} : { revertOf }),
    ...(runId ? { runId } : {}),
    keys: changes.map(({ key }) => key),
    restart,
  };
}

/** Returns the last 500 revisions of a cluster, newest first. */
export async function listRevisions(clusterId: string): Promise<ListedRevision[]> {
  await failUnappliedRevisions(clusterId);
  return (await newestRevisions(clusterId, MAX_LISTED)).map((revision) => {
    const edits = editsOf(revision.changes);
    return { ...summary(revision), edits: edits.slice(0, MAX_EDITS), editCount: edits.length };
  });
}

async function stored(clusterId: string, number: number): Promise<StoredRevision> {
  await failUnappliedRevisions(clusterId);
  const where = { clusterId_number: { clusterId, number } };
  const row = number > MAX_STORED_INTEGER ? null : await db().configRevision.findUnique({ where });
  if (row) return revisionOf(row);
  throw new AppError('NOT-FOUND', { en: `There is no revision ${number}.`, zh: `修订 ${number} 不存在。` });
}

/** Returns one revision with its diffs and config files. Throws NOT-FOUND. */
export async function getRevision(clusterId: string, number: number): Promise<RevisionView> {
  const revision = await stored(clusterId, number);
  return { ...summary(revision), diffs: revision.changes, documents: revision.documents };
}

/** How to revert to a revision: by writing its config files, or by a node change in Scaling. */
export type Revert = { way: 'documents'; change: ConfigChange } | { way: 'nodes' };

/**
 * Returns the change that restores the config files as of a revision. Files that did not exist then are kept. The
 * note is in the reader's language. Throws NOT-FOUND.
 */
export async function revertTo(clusterId: string, number: number, locale: Locale): Promise<Revert> {
  const [earlier, view] = await Promise.all([
    stored(clusterId, number),
    configView(clusterId, { fresh: true }),
  ]);
  // Addresses that were changed by hand stay.
  const wanted = (await isRescannedSince(clusterId, earlier.createdAt))
    ? earlier.documents.map((each) => ({
        ...each,
        text: readdress(each.text, earlier.documents, view.documents),
      }))
    : earlier.documents;
  const documents = revertDocuments(wanted, view.documents);
  if (!documents) return { way: 'nodes' };
  const note = pick(revertNote(number), locale);
  return { way: 'documents', change: { clusterId, documents, note, restart: 'later', revertOf: number } };
}

/** Dismisses a failed revision, so that pages stop offering to resume it. Throws CONFIG-NOT-FAILED for any other revision. */
export async function discardRevision(clusterId: string, number: number, actor: Actor): Promise<void> {
  const { id, status } = await stored(clusterId, number);
  if (status !== 'failed')
    throw new AppError('CONFIG-NOT-FAILED', {
      en: `You can dismiss a configuration change only if it failed. This change (revision ${number}) did not fail.`,
      zh: `只能搁置失败的修订，修订 ${number} 没有失败。`,
    });
  await db().$transaction(async (tx) => {
    await tx.configRevision.updateMany({ where: { id, status: 'failed' }, data: { status: 'discarded' } });
    const { name } = await tx.cluster.findUniqueOrThrow({ where: { id: clusterId }, select: { name: true } });
    await writeAudit(tx, actor, {
      action: 'config.discard',
      ...about('cluster', clusterId, name),
      details: { revision: number },
    });
  });
}
