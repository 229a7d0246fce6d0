import { inspectDirectory } from '@/lib/cluster/installations/marker';
import { newPathsOf } from '@/lib/cluster/installations/new-programs';
import { run, succeeds, tryLong } from '@/lib/cluster/installations/on-host';
import { findNode } from '@/lib/cluster/installations/process/process-scan';
import { processesOf } from '@/lib/cluster/installations/process/processes';
import { execWhole, longRunning, runCheck } from '@/lib/cluster/installations/remote';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { freeKilobytes, parseFreeBytes } from '@/lib/core/commands/disk-space';
import { requireVisible } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import { mentionsError } from '@/lib/core/errors/system-errors';
import type { HostContext } from '@/lib/runs/action';
import type { RestoreBackupArgs, TakeBackupArgs } from './args';
import { copyPart, listAndCopyPart, listEntries, type Part, parseEntries } from './commands';
import { backupGone, copyFailed, damaged, nodesRun, noSpace } from './errors';
import type { BackupKind } from './kinds';
import {
  type BackupEntry,
  type BackupItem,
  type BackupManifest,
  differences,
  type ManifestItem,
  parseManifest,
} from './manifest';

/** Extra disk space for block rounding and the manifest. */
const SPARE_BYTES = 8 * 1024 * 1024;
export const MAX_MANIFEST_BYTES = 64 * 1024 * 1024;
const BLOCK = 4096;

export const manifestOf = (place: string): string => `${place}/manifest.json`;
export const copyOf = (place: string, { key }: Pick<BackupItem, 'key'>): string => `${place}/files/${key}`;

/** Lists a part's directory. Returns undefined if it does not exist. */
export async function entriesNow(
  ctx: HostContext,
  part: Part,
  how?: { uncached: boolean },
): Promise<BackupEntry[] | undefined> {
  // Hashing from the disk is slow, and a slow query would start twice while nodes may be down.
  const options = { ...longRunning(ctx, `list ${part.path}`), readOnly: !how?.uncached };
  return parseEntries((await execWhole(ctx.conn, listEntries(part, how), options)).stdout);
}

/** Lists the copy of a part as it is on the disk. The page cache would hide a write that failed. */
export const entriesOfCopy = async (
  ctx: HostContext,
  { owned }: Part,
  path: string,
): Promise<BackupEntry[]> => (await entriesNow(ctx, { path, owned }, { uncached: true })) ?? [];

/** Runs a command that writes to `path`, and throws like `copy`. */
export async function write(ctx: HostContext, command: string, path: string): Promise<void> {
  const { exitCode, seen } = await tryLong(ctx, command, `write ${path}`);
  if (exitCode !== 0) throw copyFailed(ctx.conn.address, path, seen || `exit ${exitCode}`);
}

/** Copies a part; throws BACKUP-COPY and BACKUP-NO-SPACE. */
export async function copy(ctx: HostContext, part: Part, to: string): Promise<void> {
  await runCopy(ctx, copyPart(part, to), part, to);
}

/** Like `copy`, but first removes what an earlier attempt left at `to`. */
export async function copyAfresh(ctx: HostContext, part: Part, to: string): Promise<void> {
  await runCopy(ctx, `rm -rf ${quote(to)} || exit\n${copyPart(part, to)}`, part, to);
}

/** Lists and copies a part in one command, so running nodes have little time to change it. Returns the entries like `entriesNow` and throws like `copy`. */
export async function listAndCopy(
  ctx: HostContext,
  part: Part,
  to: string,
): Promise<BackupEntry[] | undefined> {
  return parseEntries(await runCopy(ctx, listAndCopyPart(part, to), part, to));
}

async function runCopy(
  ctx: HostContext,
  command: string,
  { path }: Pick<BackupItem, 'path'>,
  to: string,
): Promise<string> {
  const { exitCode, stdout, stderr } = await execWhole(ctx.conn, command, {
    ...longRunning(ctx, `copy ${path}`),
    check: false,
  });
  ctx.signal.throwIfAborted();
  if (exitCode !== 0 || mentionsError(stderr, 'full'))
    throw copyFailed(ctx.conn.address, to, stderr.trim().slice(-600) || `exit ${exitCode}`);
  return stdout;
}

/** Throws BACKUP-RUNNING while a node of the installation runs. */
export async function requireStopped(
  ctx: HostContext,
  at: InstalledAt & Pick<TakeBackupArgs, 'server'>,
): Promise<void> {
  const { server } = at;
  const running = await processesOf(ctx, at);
  const pids = running.filter((each) => !server || findNode([each], server)).map(({ pid }) => pid);
  if (pids.length > 0) throw nodesRun(ctx.conn.address, at.dir, pids);
}

/** Creates the directory `at`. Throws BACKUP-NO-SPACE if copies of these entries would not fit there. */
export async function requireSpace(
  ctx: HostContext,
  at: string,
  entries: readonly BackupEntry[],
): Promise<void> {
  const need = entries.reduce((sum, { size }) => sum + Math.ceil(size / BLOCK) * BLOCK, SPARE_BYTES);
  const stdout = await run(
    ctx,
    `mkdir -p ${quote(at)} && ${freeKilobytes(quote(at))} | grep .`,
    'free space',
  );
  const free = parseFreeBytes(stdout) ?? 0;
  if (free < need) throw noSpace(ctx.conn.address, at, need, free);
}

/** Reads the manifest of a complete backup. Returns undefined if there is none. */
export async function readManifest(
  ctx: Pick<HostContext, 'conn' | 'signal'> & { step: { timeoutMs: number } },
  place: string,
): Promise<{ manifest: BackupManifest; text: string } | undefined> {
  const bytes = await ctx.conn.readFile(manifestOf(place), {
    timeoutMs: ctx.step.timeoutMs,
    signal: ctx.signal,
    maxBytes: MAX_MANIFEST_BYTES,
  });
  const text = bytes?.toString('utf8');
  const manifest = text === undefined ? undefined : parseManifest(text);
  return manifest && text !== undefined ? { manifest, text } : undefined;
}

/** Reads the manifest of a backup. Throws BACKUP-GONE if it is missing or belongs to another backup, and BACKUP-DAMAGED. */
export async function needManifest(
  ctx: HostContext,
  { id, place }: { id: string; place: string },
): Promise<BackupManifest> {
  const found = await readManifest(ctx, place);
  if (!found && (await succeeds(ctx, `[ -e ${quote(manifestOf(place))} ]`)))
    throw damaged(ctx.conn.address, place, ['manifest.json: cannot be parsed']);
  if (found?.manifest.id !== id) throw backupGone(ctx.conn.address, place);
  return found.manifest;
}

/** Returns the differences between the copies and the manifest. */
export async function wrongCopies(
  ctx: HostContext,
  items: readonly ManifestItem[],
  folder: (item: ManifestItem) => string,
): Promise<string[]> {
  const wrong: string[][] = [];
  for (const [done, item] of items.entries()) {
    ctx.progress(done, items.length, 'files');
    if (!item.present) continue;
    const seen = await entriesOfCopy(ctx, item, folder(item));
    wrong.push(differences(item.entries, seen).map((line) => `${item.key}/${line}`));
  }
  return wrong.flat();
}

/** How a part currently compares with its backup. */
export interface PartState {
  key: string;
  kind: BackupKind;
  alias?: string;
  /** `new`: it did not exist when the backup was taken. */
  state: 'same' | 'changed' | 'missing' | 'new';
  /** One line per difference. Not truncated, because any line may affect the result. */
  changed: string[];
}

/** Compares one part with the backup. */
export async function partState(
  ctx: HostContext,
  item: ManifestItem,
  how?: { uncached: boolean },
): Promise<PartState> {
  const { key, kind, alias, present } = item;
  const part = { key, kind, ...(alias !== undefined && { alias }) };
  const now = await entriesNow(ctx, item, how);
  if (!now) return { ...part, state: present ? 'missing' : 'same', changed: [] };
  const changed = differences(item.entries, now);
  if (changed.length === 0) return { ...part, state: 'same', changed };
  return { ...part, state: present ? 'changed' : 'new', changed };
}

/**
 * Compares every part of an installation with its backup. Throws BACKUP-GONE. `chunkMeta` is the only metadata that
 * stays the same without writes: just starting the cluster changes Raft and user data.
 */
export async function compareWithBackup(
  ctx: HostContext,
  at: { id: string; place: string },
): Promise<PartState[]> {
  const { items } = await needManifest(ctx, at);
  const states: PartState[] = [];
  for (const item of items) states.push(await partState(ctx, item));
  return states;
}

/** True once an upgrade has started replacing this installation's binaries. */
export async function isReplacing(ctx: HostContext, dir: string): Promise<boolean> {
  const { oldMarker } = newPathsOf(dir);
  const line = `${requireVisible(quote(oldMarker))}; [ -e ${quote(oldMarker)} ] && echo begun || echo not`;
  return (await runCheck(ctx, line, `check ${oldMarker}`)).trim() !== 'not';
}

/** True if a rolling upgrade never reached this installation: no backup, and still version `untouched`. */
export async function isUntouched(
  ctx: HostContext,
  { dir, place, untouched }: Pick<RestoreBackupArgs, 'dir' | 'place' | 'untouched'>,
): Promise<boolean> {
  if (!untouched || (await readManifest(ctx, place))) return false;
  if (await isReplacing(ctx, dir)) return false;
  const state = await inspectDirectory(ctx, dir);
  return state.kind === 'marked' && state.marker.package?.version === untouched;
}
