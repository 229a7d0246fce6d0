import { z } from 'zod';
import { BackupLocationArgs } from '@/lib/cluster/backup-files/args';
import { listEntries, parseEntries } from '@/lib/cluster/backup-files/commands';
import { backupGone, copyFailed, damaged } from '@/lib/cluster/backup-files/errors';
import {
  copyOf,
  entriesNow,
  needManifest,
  partState,
  readManifest,
  requireStopped,
} from '@/lib/cluster/backup-files/files';
import type { ManifestItem } from '@/lib/cluster/backup-files/manifest';
import { differences } from '@/lib/cluster/backup-files/manifest';
import { hostAction, hostOf, longRunning } from '@/lib/cluster/installations/remote';
import { NodeArgs } from '@/lib/cluster/records/node';
import { flushAndEvict } from '@/lib/core/commands/flush';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote, shell } from '@/lib/core/commands/quote';
import { isAppError, messageAndRemedy } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { getBackup, listBackups } from '@/lib/operations/metadata-backup/store';
import { copyTree, packCommand, unpackCommand } from '@/lib/protocols/ssh/copy-tree';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { Connector } from '@/lib/table-backups/offsite-storage/open-store';
import { unreadableBackup } from '@/lib/table-backups/restore-points/search';
import type { MetadataCopy, RecoveryInput } from './types';

const HASH_MS = 60_000;

const Args = z.object({
  id: z.string(),
  from: BackupLocationArgs,
  node: NodeArgs,
  /** `ifEmpty`: files that survived there are newer, and stay. */
  parts: z.array(
    z.object({ key: z.string(), path: z.string().startsWith('/'), ifEmpty: z.boolean().optional() }),
  ),
});

/** The copy or the host is of no use. Anything else is a fault in Deck. */
export function reasonOf(error: unknown): string {
  if (!isAppError(error)) throw error;
  return error.code;
}

/** Like `reasonOf`, with the cause, and with the remedy for a backup that may be intact. */
export function whyUnusable(error: unknown): string {
  if (!isAppError(error)) throw error;
  const cause =
    error.code === 'BACKUP-UNREADABLE' ? messageAndRemedy(error).en : error.detail.seen?.split('\n')[0];
  return cause ? `${error.code} (${cause})` : error.code;
}

async function readIntact(conn: HostConnection, path: string, hash: string): Promise<ManifestItem[]> {
  const signal = AbortSignal.timeout(2 * HASH_MS);
  const listed = await conn.exec(`${absentTest(quote(path))} || ${shell`ls ${path}/.`}`, {
    timeoutMs: HASH_MS,
    signal,
    check: false,
  });
  if (listed.exitCode !== 0) throw await unreadableBackup(conn, path, listed.stderr);
  const found = await readManifest({ conn, signal, step: { timeoutMs: HASH_MS } }, path);
  if (!found) throw backupGone(conn.address, path);
  const { exitCode, stderr } = await conn.exec(shell`cd ${path} && sha256sum -c --status SHA256SUMS`, {
    timeoutMs: HASH_MS,
    signal,
    check: false,
  });
  if (mentionsError(stderr, 'denied')) throw await unreadableBackup(conn, path, stderr);
  if (exitCode !== 0 || sha256(found.text) !== hash) throw damaged(conn.address, path, []);
  return found.manifest.items;
}

/** Returns the newest intact backup of a controller's files. Adds those that it passes over to `unusable`. */
export async function findCopy(
  { connect }: Connector,
  { clusterId, backupId }: RecoveryInput,
  controller: NodeArgs,
  unusable: string[],
): Promise<MetadataCopy | undefined> {
  if (backupId === 'none') return undefined;
  for (const backup of backupId ? [await getBackup(clusterId, backupId)] : await listBackups(clusterId)) {
    const own = backup.places.find(({ nodes }) => nodes.includes(controller.alias));
    if (!own) continue;
    // The original may be on a disk or network drive that the new host has mounted.
    const mounted = { ...own, hostId: controller.hostId, address: controller.address };
    const reasons = new Set<string>();
    for (const { hostId, address, dir, path } of [own.copy ?? [], mounted, own].flat())
      try {
        const items = await readIntact(await connect(hostId), path, own.manifestSha256);
        return { backup, items, at: { hostId, address, dir, path } };
      } catch (error) {
        reasons.add(`${address} ${whyUnusable(error)}`);
      }
    unusable.push(`${backup.createdAt}: ${[...reasons].join(', ')}`);
  }
  return undefined;
}

/** Returns whether no data node has changed a chunk since the backup. */
export async function isCurrent(
  { connect, signal }: Connector,
  { backup }: MetadataCopy,
  nodes: NodeArgs[],
): Promise<boolean> {
  const isSame = async ({ alias, hostId }: NodeArgs): Promise<boolean> => {
    const conn = await connect(hostId);
    const place = backup.places.find((each) => each.nodes.includes(alias));
    const found = place && (await readManifest({ conn, signal, step: { timeoutMs: HASH_MS } }, place.path));
    const item = found?.manifest.items.find((each) => each.kind === 'chunkMeta' && each.alias === alias);
    if (!item) return false;
    const { stdout } = await conn.exec(listEntries(item), { timeoutMs: HASH_MS, signal });
    return differences(item.entries, parseEntries(stdout) ?? []).length === 0;
  };
  // A running cluster's files are copied at different moments, so they need not agree with each other.
  return backup.consistency === 'stopped' && (await Promise.all(nodes.map(isSame))).every(Boolean);
}

const destinationAt = (dir: string) => ({
  dir,
  tarFlags: ['--no-same-owner', '--no-overwrite-dir'],
  wrap: (tar: string) => `${shell`mkdir -p ${dir}`} && ${tar} && ${flushAndEvict(quote(`${dir}/`))}`,
});

/** Copies parts of a backup from any host into directories that were emptied, and verifies each file. */
export const restoreFiles = hostAction<z.infer<typeof Args>>({
  name: 'recovery-restore-files',
  impact: 'disruptive',
  args: Args,
  effects: ({ id, parts }) => ({
    puts: parts.map(({ path }) => ({ path })),
    accounts: [{ from: 'metadata', id }],
  }),
  needs: ({ from }) => [{ programs: ['tar'] }, { hostId: from.hostId, programs: ['tar'] }],
  describe: ({ from, parts }) => ({
    commands: parts.map(({ key, path }) => {
      const pack = packCommand({ dir: copyOf(from.path, { key }) });
      return `${shell`ssh ${from.address} ${pack}`} | (${unpackCommand(destinationAt(path))})`;
    }),
  }),
  async apply(ctx, { id, from, node, parts }) {
    await requireStopped(ctx, { ...node, server: node });
    const source = await hostOf(ctx, from.hostId);
    const { items } = await needManifest(source, { id, place: from.path });
    for (const { key, path, ifEmpty } of parts) {
      const begun = `recovery-part:${key}`;
      if (ifEmpty && !(await observation(ctx.runId, begun)) && (await entriesNow(ctx, { path }))?.length)
        continue;
      await saveObservation(ctx.runId, begun, {});
      const item = items.find((each) => each.key === key);
      if (!item) throw damaged(from.address, from.path, [key]);
      await copyTree(
        { conn: source.conn, dir: copyOf(from.path, { key }) },
        { conn: ctx.conn, ...destinationAt(path) },
        longRunning(ctx, `copy to ${path}`),
      );
      const { state, changed } = await partState(ctx, { ...item, path });
      if (state !== 'same') throw copyFailed(node.address, path, changed.slice(0, 20).join('\n'));
      ctx.log({ en: `${path}: restored and verified`, zh: `${path}：已恢复并校验` });
    }
  },
});
