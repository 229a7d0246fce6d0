import { posix } from 'node:path';
import { ownMarkerIn, runLong, succeeds, tryLong } from '@/lib/cluster/installations/on-host';
import { hostAction, hostOf, linesOf } from '@/lib/cluster/installations/remote';
import { flush } from '@/lib/core/commands/flush';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { pluginZip, scriptContent } from '@/lib/inventory/plugins/store';
import { requireStillStaged } from '@/lib/operations/shared/still-staged';
import { db } from '@/lib/platform/db/client';
import type { Effects, HostContext, Needs, PreflightContext } from '@/lib/runs/action';
import { FilesArgs, type UploadToInstall } from './args';
import {
  changeDir,
  keptDir,
  placeCommand,
  restoreCommand,
  saveCommand,
  stageCommand,
  stagedPath,
} from './commands';

const overwriting = ({ dir, targets }: FilesArgs): Effects => ({
  installs: targets.map(({ path }) => ({ dir, path })),
});

async function requireOwn(ctx: PreflightContext, args: FilesArgs): Promise<[]> {
  await ownMarkerIn(await hostOf(ctx), args.dir, args);
  return [];
}

async function change(ctx: HostContext, { path }: UploadToInstall, command: string): Promise<string> {
  const { exitCode, stdout, seen } = await tryLong(ctx, command, `files for ${path}`);
  if (exitCode === 0) return stdout.trim();
  throw new AppError('PLUGIN-WRITE', {
    en: `Deck could not write the files for ${path} on ${ctx.conn.address}.`,
    zh: `Deck 未能在 ${ctx.conn.address} 上写入 ${path} 的相关文件。`,
    seen,
    remedy: {
      en: 'Check the disk space and the SSH user’s permissions, then resume the run.',
      zh: '请检查磁盘空间和 SSH 用户的权限，然后继续该任务。',
    },
  });
}

async function send(
  ctx: HostContext,
  { zip, fileId, fileName, kind }: UploadToInstall,
  to: string,
): Promise<void> {
  const options = { timeoutMs: ctx.step.timeoutMs, signal: ctx.signal };
  if (!zip)
    return ctx.conn.writeFile(to, await scriptContent(fileId), {
      ...options,
      mode: kind === 'script' ? 0o600 : 0o644,
    });
  const { sha256, sizeBytes } = zip;
  const onProgress = (sent: number): void => ctx.progress(sent, sizeBytes, 'bytes');
  await ctx.conn.upload(await pluginZip(sha256, fileName), to, { ...options, sha256, sizeBytes, onProgress });
}

const isStaged = (ctx: HostContext, args: FilesArgs, target: UploadToInstall): Promise<boolean> =>
  succeeds(ctx, shell`[ -e ${stagedPath(args, target)} ]`);

/** Saves the previous files and puts the new ones beside them. Nodes see nothing of it. */
export const stagePluginFiles = hostAction<FilesArgs>({
  name: 'stage-plugin-files',
  impact: 'change',
  args: FilesArgs,
  needs: (args) => [
    {
      programs: ['find', 'sha256sum', ...(args.targets.some(({ zip }) => zip) ? ['unzip'] : [])],
      writable: [changeDir(args)],
      // The zip, its files and previous files of about the same size.
      space: [{ dir: args.dir, bytes: args.targets.reduce((sum, { bytes }) => sum + 3 * bytes, 0) }],
    },
  ],
  describe: (args) => ({
    commands: args.targets.flatMap((target) => [
      shell`[ ! -e ${target.path} ] || cp -a ${target.path} ${keptDir(args, target)}/previous`,
      shell`# send ${target.fileName} to ${stagedPath(args, target)}`,
    ]),
  }),
  async check(ctx, args) {
    await ownMarkerIn(ctx, args.dir, args);
    for (const target of args.targets) if (!(await isStaged(ctx, args, target))) return 'needed';
    return 'done';
  },
  async beforeStop(ctx, args, own) {
    // Only an upgrade installs the files after a stop.
    if ((await db().upgrade.count({ where: { id: args.changeId } })) === 0) return;
    await requireStillStaged(ctx, own, async (remote) => {
      for (const target of args.targets)
        if (!(await isStaged(remote, args, target))) return keptDir(args, target);
      return undefined;
    });
  },
  async apply(ctx, args) {
    for (const target of args.targets) {
      if (await isStaged(ctx, args, target)) continue;
      await change(ctx, target, saveCommand(args, target));
      await send(ctx, target, `${keptDir(args, target)}/upload`);
      const names = linesOf(await change(ctx, target, stageCommand(args, target))).join(', ');
      if (!names) continue;
      const previous = `${keptDir(args, target)}/previous`;
      ctx.log({
        en: `The zip also replaces ${names}. If you had edited them, copy your edits from ${previous}`,
        zh: `压缩包还将替换 ${names}。如曾修改过这些文件，请从 ${previous} 取回修改内容`,
      });
    }
    await runLong(ctx, flush(quote(changeDir(args))), 'flush the staged files');
  },
});

const writing = ({ targets }: FilesArgs): Needs[] =>
  targets.map(({ path, bytes }) => ({
    writable: [posix.dirname(path)],
    space: [{ dir: posix.dirname(path), bytes }],
  }));

/** Replaces the files with the staged ones, and compares them by hash. */
export const placePluginFiles = hostAction<FilesArgs>({
  name: 'place-plugin-files',
  // A session that uses a module gets the new code at once.
  impact: 'disruptive',
  args: FilesArgs,
  needs: writing,
  effects: overwriting,
  preflight: requireOwn,
  describe: (args) => ({
    commands: args.targets.map(
      (target) =>
        shell`# copy ${stagedPath(args, target)}, rename the copy to ${target.path} and compare SHA-256`,
    ),
  }),
  async apply(ctx, args) {
    await ownMarkerIn(ctx, args.dir, args);
    for (const target of args.targets) {
      const { path, fileName } = target;
      const kept = keptDir(args, target);
      ctx.log(
        (await change(ctx, target, placeCommand(args, target))) === 'shipped'
          ? { en: `${path} comes from the new package`, zh: `${path} 使用新安装包自带的版本` }
          : {
              en: `Installed ${fileName} as ${path}. Any previous files are in ${kept}`,
              zh: `已将 ${fileName} 安装到 ${path}，原有文件（如有）保存在 ${kept}`,
            },
      );
    }
  },
});

/** Restores what the paths held before, and compares it by hash. */
export const restorePluginFiles = hostAction<FilesArgs>({
  name: 'restore-plugin-files',
  impact: 'disruptive',
  args: FilesArgs,
  needs: writing,
  effects: overwriting,
  preflight: requireOwn,
  describe: (args) => ({
    commands: args.targets.map(
      (target) =>
        shell`# restore ${target.path} from ${keptDir(args, target)}/previous, or remove it if it was new`,
    ),
  }),
  async apply(ctx, args) {
    await ownMarkerIn(ctx, args.dir, args);
    for (const target of args.targets) {
      await change(ctx, target, restoreCommand(args, target));
      ctx.log({ en: `${target.path} is as it was before`, zh: `${target.path} 已恢复到安装前的状态` });
    }
  },
});
