// The Raft group owns cluster.cfg and cluster.nodes. An edit of a controller's copy has no effect, and the next save erases it.
import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import { afresh } from '@/lib/core/async/answers';
import { quote } from '@/lib/core/commands/quote';
import { type EntryChange, entryChanges, withEntryChanges } from '@/lib/core/config/merge';
import { db } from '@/lib/platform/db/client';
import { editsInCopy } from './compare';
import { type GroupKey, isGroupKey } from './documents';
import { type FileContent, onHost, readFiles } from './read-files';
import { newestRevisions, type StoredRevision } from './store';
import type { DriftItem } from './types';

const EARLIER = 50;
const ASK_MS = 6000;
/** How long a follower gets to write a save that was made outside Deck. */
const CATCH_UP_MS = 2000;

type Copy = FileContent & { key: GroupKey };

/** A controller's copy of a file, with what was edited by hand. */
export interface EditedCopy extends Copy {
  text: string;
  edits: EntryChange[];
}

const has = (edits: EntryChange[], { name, after }: EntryChange): boolean =>
  edits.some((edit) => edit.name === name && edit.after === after);

/** Asks for the file's age, because the host's clock may be wrong. Returns 0 if the host does not tell. */
async function writtenAt({ hostId, path }: Copy, via: typeof onHost): Promise<number> {
  const command = `date +%s.%N && date -r ${quote(path)} +%s.%N`;
  return via(hostId, async (conn) => {
    const asked = Date.now();
    const { stdout } = await conn.exec(command, { timeoutMs: ASK_MS });
    const [now = Number.NaN, written = Number.NaN] = stdout.trim().split('\n').map(Number.parseFloat);
    return asked - (now - written) * 1000 || 0;
  }).catch(() => 0);
}

/** Returns the texts that a file has had in the applied revisions since a time. */
async function textsSince(clusterId: string, key: GroupKey, time: number): Promise<string[]> {
  const applied = (await newestRevisions(clusterId, EARLIER)).filter(({ status }) => status === 'applied');
  return applied
    .filter((_, at) => Number(applied[at - 1]?.appliedAt ?? Infinity) > time)
    .flatMap(({ documents }) => documents.find((each) => each.key === key)?.text ?? []);
}

/** Returns the edits that the last drift check saw in a copy. */
async function lastSeen(clusterId: string, { key, host }: Copy): Promise<EntryChange[]> {
  const row = await db().configDrift.findUnique({ where: { clusterId } });
  return ((row?.items ?? []) as unknown as DriftItem[]).flatMap((item) => {
    const file = item.files.find((each) => each.host === host && each.notInEffect);
    return item.key === key && file ? { name: item.name, after: file.value } : [];
  });
}

/**
 * Returns the controllers' copies among these files, with their hand edits. A copy that has only missed later saves has
 * none. Without the `group`'s texts, the revision's stand in for them.
 */
export async function editedCopies(
  { clusterId, documents }: StoredRevision,
  files: FileContent[],
  group: Record<GroupKey, string> | undefined,
  via = onHost,
): Promise<EditedCopy[]> {
  const findEdits = async (copy: Copy): Promise<EditedCopy[]> => {
    const { key } = copy;
    const stored = documents.find((each) => each.key === key)?.text ?? '';
    const inForce = group?.[key] ?? stored;
    if (copy.text === undefined) {
      const text = withEntryChanges(key, inForce, await lastSeen(clusterId, copy));
      const edits = entryChanges(key, inForce, text);
      return edits.length > 0 ? [{ ...copy, text, edits }] : [];
    }
    const suspects = editsInCopy(key, inForce, copy.text, [stored]);
    if (suspects.length === 0) return [{ ...copy, text: copy.text, edits: [] }];
    const known = await lastSeen(clusterId, copy);
    if (group && !suspects.every((edit) => has(known, edit))) await sleep(CATCH_UP_MS);
    const past = await textsSince(clusterId, key, await afresh(() => writtenAt(copy, via)));
    // The controller may have rewritten it just before Deck asked for its age.
    const text = (await afresh(() => readFiles([copy], via)))[0]?.text ?? copy.text;
    return [{ ...copy, text, edits: editsInCopy(key, inForce, text, [stored, ...past]) }];
  };
  return (
    await Promise.all(files.filter((file): file is Copy => isGroupKey(file.key)).map(findEdits))
  ).flat();
}

/**
 * If the Raft group does not respond, a value that all copies share may be its own save. It counts as a hand edit
 * only if a drift check saw it as one.
 */
export function withoutGroupSaves(clusterId: string, copies: EditedCopy[]): Promise<EditedCopy[]> {
  const certain = async (copy: EditedCopy): Promise<EditedCopy> => {
    const seen = copy.edits.length > 0 ? await lastSeen(clusterId, copy) : [];
    const isOwn = (edit: EntryChange): boolean =>
      has(seen, edit) || copies.some(({ key, edits }) => key === copy.key && !has(edits, edit));
    return { ...copy, edits: copy.edits.filter(isOwn) };
  };
  return Promise.all(copies.map(certain));
}
