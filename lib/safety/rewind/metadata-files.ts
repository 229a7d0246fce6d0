// What the metadata on the hosts says while no node answers.

import { entriesNow } from '@/lib/cluster/backup-files/files';
import { type BackupKind, metadataKinds } from '@/lib/cluster/backup-files/kinds';
import type { BackupEntry, BackupItem } from '@/lib/cluster/backup-files/manifest';
import { hostOf } from '@/lib/cluster/installations/remote';
import { sha256 } from '@/lib/core/hashes/sha256';
import { holdsData } from '@/lib/core/topology/roles';
import type { ActionContext } from '@/lib/runs/action';
import { planHosts } from '@/lib/runs/plan-schema';
import type { NodeFiles } from './compare';
import type { RewindPoint } from './rewind-point';
import { stepsIn, stoppedNodes } from './stop-window';
import { Unknowns } from './unknown';

/** A metadata directory as it is now, on every host that has it, and as it was backed up. */
export interface Listing {
  item: BackupItem;
  now: BackupEntry[][];
  saved: BackupEntry[] | undefined;
  /** Why one of them could not be read. */
  reason?: string | undefined;
}

export function listMetadata(
  ctx: ActionContext,
  { copies, window, plan }: RewindPoint,
  kinds: readonly BackupKind[] = metadataKinds,
): Promise<Listing[]> {
  const nodes = stoppedNodes(stepsIn(window.stages));
  const reached = planHosts(plan);
  const list = async (hostId: string, item: BackupItem): Promise<BackupEntry[] | undefined> =>
    reached.includes(hostId) ? entriesNow(await hostOf(ctx, hostId), item) : undefined;
  const listings = copies.flatMap(({ hostId, items, manifest, unread }) =>
    (manifest?.items ?? items)
      .filter(({ kind }) => kinds.includes(kind))
      .map(async (item): Promise<Listing> => {
        // A moved node has the same paths on its new host.
        const hosts = nodes.filter(({ alias }) => alias === item.alias).map((node) => node.hostId);
        const unknowns = new Unknowns(ctx);
        const found = await Promise.all(
          [...new Set([hostId, ...hosts])].map((id) => unknowns.attempt(item.key, list(id, item))),
        );
        const saved = manifest?.items.find(({ key }) => key === item.key)?.entries;
        const reason = [...unread, ...unknowns.reasons][0]?.detail;
        return { item, saved, reason, now: found.filter((entries) => entries !== undefined) };
      }),
  );
  return Promise.all(listings);
}

const marksOf = (entries: BackupEntry[]): string[] =>
  entries.filter(({ type }) => type === 'file').map(({ path, sha256: hash }) => `${path} ${hash}`);

/** A start alone writes a new checkpoint. Files of any other name count, because Deck cannot know what they hold. */
const editsOf = (entries: BackupEntry[]): string =>
  marksOf(entries.filter(({ path }) => !path.startsWith('checkpoint')))
    .sort()
    .join('\n');

const chunkListings = (listings: Listing[]): Listing[] =>
  listings.filter(({ item }) => item.kind === 'chunkMeta');

export function stateOf({ now, saved, reason }: Omit<Listing, 'item'>): NodeFiles['state'] {
  if (!saved || (now.length === 0 && saved.length > 0)) return 'unknown';
  if (now.some((entries) => editsOf(entries) !== editsOf(saved))) return 'changed';
  return reason ? 'unknown' : 'same';
}

/** Compares each data node's chunk metadata with the backup. */
export function nodeFiles({ window }: RewindPoint, listings: Listing[]): NodeFiles[] {
  const found = chunkListings(listings).map((each) => ({
    alias: each.item.alias ?? each.item.key,
    state: stateOf(each),
    reason: each.reason,
  }));
  if (found.length > 0) return found;
  return stoppedNodes(stepsIn(window.stages))
    .filter(holdsData)
    .map(({ alias }) => ({ alias, state: 'unknown' }));
}

/** Returns a hash that changes whenever a data node writes. */
export const writeMark = (listings: Listing[]): string =>
  sha256(JSON.stringify(chunkListings(listings).map(({ now }) => now.map(editsOf))));

/** Returns a mark for each file that is not the backup's. Restoring only removes marks, so a new one means that a node ran. */
export const newerFiles = (listings: Listing[]): string[] =>
  listings.flatMap(({ item, now, saved = [] }) => {
    const old = new Set(marksOf(saved));
    return marksOf(now.flat()).flatMap((mark) => (old.has(mark) ? [] : `${item.key} ${mark}`));
  });
