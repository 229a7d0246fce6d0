import { type RestoreBackupArgs, restoreBackupType } from '@/lib/cluster/backup-files/args';
import { freeName, moveEntries, moveInto, recreateDirectory } from '@/lib/cluster/backup-files/commands';
import { copyFailed, damaged } from '@/lib/cluster/backup-files/errors';
import {
  copy,
  copyOf,
  isUntouched,
  needManifest,
  partState,
  readManifest,
  requireSpace,
  requireStopped,
  write,
  wrongCopies,
} from '@/lib/cluster/backup-files/files';
import {
  type BackupItem,
  type BackupManifest,
  type LinkedItem,
  type ManifestItem,
  SCRIPT_KEY,
} from '@/lib/cluster/backup-files/manifest';
import { lostProjectFiles, replaceLostFiles, withoutProject } from '@/lib/cluster/backup-files/project-files';
import { runLong } from '@/lib/cluster/installations/on-host';
import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { hostAction, hostOf } from '@/lib/cluster/installations/remote';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError, findingOf } from '@/lib/core/errors/errors';
import type { HostContext, Put } from '@/lib/runs/action';
import { limitRestore } from './package-files';
import { packageOnly, restoreNeeds } from './preflight';
import { changedRoutes, targetFindings } from './restore-links';

/** The installations of a host may link to the same files. */
const withLock = keyedMutex();

/** Newer state stays on its file system, so that moving it is a rename. Deck leaves nothing beside a link's target. */
function asideOf({ dir, stamp }: RestoreBackupArgs, { key, path, linkOf }: LinkedItem): string {
  if (linkOf || path.startsWith(`${dir}/`)) return `${ownPathsOf(dir).staging}/aside/${stamp}/${key}`;
  return `${path}.deck-aside-${stamp}`;
}

function stagingOf({ dir }: RestoreBackupArgs, { key, path, linkOf }: LinkedItem): string {
  if (linkOf || path.startsWith(`${dir}/`)) return `${ownPathsOf(dir).staging}/restore/${key}`;
  return `${path}.deck-restore`;
}

/** Returns the requested parts of a manifest. Throws BACKUP-PLACES if one is missing or its path differs from the current configuration. */
export function chosenParts(
  { items }: BackupManifest,
  wanted: BackupItem[],
  address: string,
): ManifestItem[] {
  const kinds = new Set(wanted.map(({ kind }) => kind));
  const locations = new Map(wanted.map(({ key, path }) => [key, path]));
  // Keys are optional: older backups have none, and an agent may have come or gone.
  const own = items.filter(({ kind, key, linkOf }) =>
    kind === 'keys' ? locations.has(linkOf ?? key) : kinds.has(kind),
  );
  // Start-up scripts go back to where the restored configuration expects them.
  const isFixed = ({ key }: BackupItem): boolean => !key.startsWith(SCRIPT_KEY);
  const moved = own.filter(isFixed).filter(({ key, path, linkOf }) => !linkOf && locations.get(key) !== path);
  const lost = wanted
    .filter(isFixed)
    .filter(({ key, kind }) => kind !== 'keys' && !own.some((item) => item.key === key));
  if (moved.length + lost.length === 0) return own;
  throw new AppError('BACKUP-PLACES', {
    en: `The backup on ${address} does not match the configuration that the cluster uses now. Either a directory path has changed since the backup was taken, or part of the backup is missing.`,
    zh: `${address} 上的备份与当前配置不符：备份后目录有改动，或备份缺少所需内容。`,
    seen: [
      ...moved.map(({ key, path }) => `${key}: ${path} -> ${locations.get(key) ?? '-'}`),
      ...lost.map(({ key }) => `${key}: not in the backup`),
    ].join('\n'),
  });
}

async function partsToRestore(ctx: HostContext, args: RestoreBackupArgs): Promise<ManifestItem[]> {
  return limitRestore(ctx, args, chosenParts(await needManifest(ctx, args), args.items, ctx.conn.address));
}

async function differing(ctx: HostContext, items: ManifestItem[]): Promise<ManifestItem[]> {
  const left: ManifestItem[] = [];
  // Uncached, because an earlier attempt may have restored files that never reached the disk.
  for (const item of items)
    if ((await partState(ctx, item, { uncached: true })).state !== 'same') left.push(item);
  return left;
}

async function putBack(ctx: HostContext, args: RestoreBackupArgs, item: ManifestItem) {
  const staging = stagingOf(args, item);
  await runLong(ctx, `rm -rf ${quote(staging)}`, 'remove a half copy');
  if (item.present) {
    await requireSpace(ctx, staging, item.entries);
    await copy(ctx, { path: copyOf(args.place, item), owned: item.owned }, staging);
    const wrong = await wrongCopies(ctx, [item], () => staging);
    if (wrong.length > 0) throw copyFailed(ctx.conn.address, staging, wrong.slice(0, 10).join('\n'));
  }
  const aside = await runLong(ctx, freeName(asideOf(args, item)), 'create the directory for replaced files');
  // The target's own directory may have kept other users out.
  if (item.linkOf) await runLong(ctx, `chmod 700 ${quote(aside)}`, 'protect the replaced files');
  if (item.present) await runLong(ctx, recreateDirectory(item), `create ${item.path}`);
  await runLong(ctx, moveEntries(item, aside), `move ${item.path} aside`);
  await runLong(ctx, `rmdir ${quote(aside)} 2>/dev/null; true`, 'nothing was there');
  if (item.present) await write(ctx, moveInto(staging, item.path, item.owned), item.path);
  const { changed, state } = await partState(ctx, item, { uncached: true });
  if (state !== 'same' && (item.present || changed.length > 0))
    throw copyFailed(ctx.conn.address, item.path, changed.slice(0, 20).join('\n'));
  ctx.log({
    en: `${item.key}: restored ${item.path} from the backup and moved its previous contents to ${aside}`,
    zh: `${item.key}：已从备份恢复 ${item.path}，原有内容已移至 ${aside}`,
  });
}

async function putAllBack(ctx: HostContext, args: RestoreBackupArgs, items: ManifestItem[]): Promise<void> {
  const left = await differing(ctx, items);
  const wrong = await wrongCopies(ctx, left, (item) => copyOf(args.place, item));
  if (wrong.length > 0) throw damaged(ctx.conn.address, args.place, wrong);
  for (const [done, item] of left.entries()) {
    await putBack(ctx, args, item);
    ctx.progress(done + 1, left.length, 'files');
  }
}

function putsOf(place: string, item: BackupItem): Put[] {
  const ends = item.kind === 'programs' ? [] : (item.only?.map((name) => `/${name}`) ?? ['']);
  return ends.map((end) => ({ path: item.path + end, from: copyOf(place, item) + end }));
}

/** Restores parts of a backup, after moving newer state aside. A part that matches the backup is left alone. */
export const restoreBackup = hostAction<RestoreBackupArgs>({
  ...restoreBackupType,
  impact: 'disruptive',
  effects: ({ dir, items, place }) => ({
    puts: items.flatMap((item) => putsOf(place, item)),
    replaces: items.some(({ kind }) => kind === 'programs') ? [dir] : [],
    rewinds: items.some(({ kind }) => kind !== 'programs'),
  }),
  needs: (args) => [restoreNeeds(args)],
  async preflight(base, args) {
    const ctx = await hostOf(base);
    const manifest = (await readManifest(ctx, args.place))?.manifest;
    // Throws now what would otherwise fail the step after the stop.
    if (manifest) chosenParts(manifest, args.items, ctx.conn.address);
    const all = manifest?.items.filter(({ kind }) => args.items.some((each) => each.kind === kind)) ?? [];
    const items = await limitRestore(ctx, args, withoutProject(all));
    const changed = await changedRoutes(ctx, items);
    const found = changed ? [{ ...findingOf(changed), host: ctx.conn.address }] : [];
    const limited = items.some(({ owned }) => owned) ? [packageOnly(ctx.conn.address)] : [];
    return [...found, ...limited, ...(await targetFindings(ctx, args, items))];
  },
  describe: (args) => ({
    commands: [
      shell`# compare ${args.place}/files with its manifest; fail if a node of ${args.dir} is running`,
      ...withoutProject(args.items).flatMap((item) => [
        item.owned || item.only
          ? shell`cd ${item.path} && mv ${item.only ?? 'PACKAGE_FILES'} ${asideOf(args, item)}/`
          : shell`mv ${item.path}/* ${asideOf(args, item)}/`,
        shell`tar -C ${copyOf(args.place, item)} -cf - . | tar -C ${item.path} -xpf -`,
      ]),
      ...(args.project && args.items.some(({ kind }) => kind === 'configuration')
        ? ['# restore the Compose files only if they are missing, and keep the current image']
        : []),
      '# restore the targets of symbolic links in the same way',
      '# compare SHA-256 of every file with the manifest',
    ],
  }),
  async check(ctx, args) {
    if (await isUntouched(ctx, args)) return 'done';
    const all = await partsToRestore(ctx, args);
    const items = withoutProject(all);
    const left = [...(await differing(ctx, items)), ...(await lostProjectFiles(ctx, all))];
    if (left.length === 0 && !(await changedRoutes(ctx, items))) return 'done';
    await requireStopped(ctx, args);
    return 'needed';
  },
  async apply(ctx, args) {
    const all = await partsToRestore(ctx, args);
    const items = withoutProject(all);
    await requireStopped(ctx, args);
    const changed = await changedRoutes(ctx, items);
    if (changed) throw changed;
    await withLock(`${ctx.runId} ${ctx.conn.address}`, async () => {
      await putAllBack(ctx, args, items);
      await replaceLostFiles(ctx, args, all);
    });
  },
});
