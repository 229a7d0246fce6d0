import { pathsOf } from '@/lib/cluster/installations/paths';
import { longRunning } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import { formatBytes } from '@/lib/core/format/units';
import { copyTree } from '@/lib/protocols/ssh/copy-tree';
import type { Action, ActionContext, Needs } from '@/lib/runs/action';
import { noticingDamage } from '@/lib/table-backups/restore-points/examine';
import { badFiles, damagedFiles, readFileList, readManifest } from '@/lib/table-backups/restore-points/files';
import { MANIFEST_FILE } from '@/lib/table-backups/restore-points/layout';
import type { Manifest, PointFile } from '@/lib/table-backups/restore-points/manifest';
import { mountFindings } from '@/lib/table-backups/restore-points/mounted';
import { CopyArgs, WorkspaceArgs } from './args';
import { filesOfPart } from './select';
import { watchingDisks } from './space-watch';

const names = (files: PointFile[]) => files.map(({ path }) => `${path}\0`).join('');

const prepare = (workspace: string) =>
  shell`rm -rf ${workspace} && umask 022 && mkdir -p -m 700 ${workspace}`;
const inCLocale = (command: string) => `LC_ALL=C ${command}`;
// No hard links: the server could write through them into the restore point.
const copyLocally = (from: string, to: string) =>
  shell`cd ${from} && LC_ALL=C xargs -0 cp --parents --reflink=auto -t ${to}`;

async function transfer(ctx: ActionContext, { node, workspace, point }: WorkspaceArgs, files: PointFile[]) {
  const source = await ctx.connect(point.hostId);
  const target = await ctx.connect(node.hostId);
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  if (point.hostId !== node.hostId) {
    await copyTree(
      { conn: source, dir: point.path, list: names(files), tarFlags: ['-h'] },
      { conn: target, dir: workspace, tarFlags: ['--no-same-owner'], usesUmask: true, wrap: inCLocale },
      { ...longRunning(ctx), bytes, progress: ctx.progress },
    );
    return;
  }
  // In batches, so that the step can show progress.
  const size = Math.max(1000, Math.ceil(files.length / 100));
  for (let at = 0, done = 0; at < files.length; at += size) {
    const batch = files.slice(at, at + size);
    await target.exec(copyLocally(point.path, workspace), { ...longRunning(ctx), stdin: names(batch) });
    done += batch.reduce((sum, file) => sum + file.bytes, 0);
    ctx.progress(done, bytes, 'bytes');
  }
}

function diskFull({ node, workspace }: WorkspaceArgs, seen: string): AppError {
  return new AppError('RESTORE-DISK-FULL', {
    en: `The disk that holds ${workspace} on ${node.address} is full. No table was changed.`,
    zh: `${node.address} 上 ${workspace} 所在的磁盘已满。未改动任何表。`,
    seen,
    remedy: {
      en: 'Free up disk space and resume the run, or start the restore again with another temporary directory.',
      zh: '请释放磁盘空间后继续执行该任务，或改用其他临时目录重新发起恢复。',
    },
  });
}

function badCopy({ node }: WorkspaceArgs, seen: string): AppError {
  return new AppError('RESTORE-COPY', {
    en: `The backup files copied to ${node.address} do not match the original files in the restore point. No table was changed.`,
    zh: `复制到 ${node.address} 的备份文件与恢复点中的原文件不一致。未改动任何表。`,
    seen,
    remedy: {
      en: 'The backup files may have been damaged when they were copied. Check the disk of the host that received the backup files, then resume the run.',
      zh: '备份文件可能在复制过程中损坏。请检查接收备份文件的主机的磁盘，然后继续执行该任务。',
    },
  });
}

export async function deleteWorkspace(ctx: ActionContext, { node, workspace }: WorkspaceArgs): Promise<void> {
  await (await ctx.connect(node.hostId)).exec(shell`rm -rf ${workspace}`, longRunning(ctx));
}

async function copyVerified(ctx: ActionContext, args: CopyArgs): Promise<PointFile[]> {
  const { node, workspace, point } = args;
  const options = longRunning(ctx);
  const source = await ctx.connect(point.hostId);
  const target = await ctx.connect(node.hostId);
  const manifest = await readManifest(source, point, options);
  const listed = await readFileList(source, point.path, manifest, options);
  const own = { path: MANIFEST_FILE, sha256: point.manifestSha256, bytes: 0 };
  const files = [own, ...filesOfPart(manifest, listed, args.part)];
  try {
    await target.exec(prepare(workspace), options);
    await transfer(ctx, args, files);
    const bad = await badFiles(target, workspace, files, longRunning(ctx));
    if (bad) throw badCopy(args, bad);
  } catch (error) {
    if (ctx.signal.aborted || !isAppError(error) || !source.alive || !target.alive) throw error;
    await deleteWorkspace(ctx, args);
    const seen = error.detail.seen ?? '';
    if (mentionsError(seen, 'full')) throw diskFull(args, seen.slice(0, 1000));
    const bad = await badFiles(source, point.path, files, longRunning(ctx));
    throw bad ? damagedFiles(bad) : error;
  }
  // The node may run as a different user from Deck's login.
  const handOver = shell`chmod -R u+rwX ${workspace}; chown -R ${`--reference=${pathsOf(node).data}`} ${workspace}`;
  await target.exec(handOver, { ...options, check: false, label: 'chown' });
  return files;
}

/** Copies a part of a restore point to the node's host and verifies the hash of every file. Throws RESTORE-POINT-DAMAGED, RESTORE-DISK-FULL and RESTORE-COPY. */
export async function fillWorkspace(
  ctx: ActionContext,
  args: CopyArgs,
): Promise<{ files: number; bytes: number }> {
  const files = await noticingDamage(args.point.id, () => copyVerified(ctx, args));
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  ctx.log({
    en: `Copied ${files.length} files (${formatBytes(bytes)}) to ${args.workspace}. All hashes match.`,
    zh: `已将 ${files.length} 个文件（${formatBytes(bytes)}）复制到 ${args.workspace}，哈希全部一致。`,
  });
  return { files: files.length, bytes };
}

/** Returns the manifest from the copy, so that later steps do not depend on the restore point. */
export async function workspaceManifest(ctx: ActionContext, args: WorkspaceArgs): Promise<Manifest> {
  const { node, workspace, point } = args;
  const conn = await ctx.connect(node.hostId);
  return readManifest(conn, { ...point, path: workspace }, longRunning(ctx)).catch((error: unknown) => {
    if (!isAppError(error) || error.code !== 'RESTORE-POINT-DAMAGED') throw error;
    throw new AppError('RESTORE-COPY-MISSING', {
      en: `The temporary copy of the backup files in ${workspace} is missing.`,
      zh: `${workspace} 中的备份文件临时副本已丢失。`,
      remedy: { en: 'Start a new restore from the same restore point.', zh: '请从该恢复点重新发起恢复。' },
    });
  });
}

export function workspaceNeeds({ node, workspace, point, sizeBytes }: Omit<CopyArgs, 'part'>): Needs[] {
  const isLocal = point.hostId === node.hostId;
  const programs = ['sha256sum', isLocal ? 'xargs' : 'tar'];
  return [
    { hostId: node.hostId, programs, writable: [workspace], space: [{ dir: workspace, bytes: sizeBytes }] },
    { hostId: point.hostId, programs },
  ];
}

export const copyCommands = ({ node, workspace, point }: WorkspaceArgs): string[] => [
  shell`# copy the selected files from ${point.address}:${point.path} to ${node.address}:${workspace}`,
  shell`# in ${workspace}: sha256sum -c, with the hashes of files.tsv`,
];

export const copyRestorePoint: Action<CopyArgs> = {
  name: 'copy-restore-point',
  impact: 'disruptive',
  pausableAfterMs: 0,
  args: CopyArgs,
  describe: (args) => ({ commands: copyCommands(args) }),
  needs: workspaceNeeds,
  preflight: (ctx, { node, workspace }) => mountFindings(ctx, node, workspace),
  async apply(ctx, args) {
    await watchingDisks(
      ctx,
      (watched) => fillWorkspace(watched, args),
      () => deleteWorkspace(ctx, args),
    );
  },
};

export const deleteRestoreCopy: Action<WorkspaceArgs> = {
  name: 'delete-restore-copy',
  impact: 'disruptive',
  args: WorkspaceArgs,
  describe: ({ workspace }) => ({ commands: [shell`rm -rf ${workspace}`] }),
  apply: deleteWorkspace,
};
