import { programsCommand, programsName, programsOf } from '@/lib/cluster/installations/image';
import { Marker, writeMarker } from '@/lib/cluster/installations/marker';
import { newPathsOf } from '@/lib/cluster/installations/new-programs';
import { ownMarkerIn, run, runLong } from '@/lib/cluster/installations/on-host';
import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { CHECK_MS, hostAction, hostOf, linesOf } from '@/lib/cluster/installations/remote';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { restoreLinkedCommand } from '@/lib/operations/custom-files/linked';
import { restoreAllCommand } from '@/lib/operations/plugins/commands';
import type { HostContext } from '@/lib/runs/action';
import { OldProgramsArgs } from '../args';
import { oldImageFindings, oldImageOf, switchImage } from './replace-image';

interface Before {
  marker?: Marker | undefined;
  package?: Marker['package'];
  /** Found in the record that the replace step saved. */
  kept: boolean;
}

/**
 * Returns the package from before the upgrade: from the record saved when replacement started, otherwise from the
 * marker. A record left by an earlier upgrade names a different version.
 */
async function packageBefore(ctx: HostContext, args: OldProgramsArgs): Promise<Before> {
  const { oldMarker } = newPathsOf(args.dir);
  const bytes = await ctx.conn.readFile(oldMarker, { timeoutMs: CHECK_MS, signal: ctx.signal });
  const kept = bytes && Marker.parse(JSON.parse(bytes.toString('utf8'))).package;
  if (kept?.version === args.version) return { package: kept, kept: true };
  const marker = await ownMarkerIn(ctx, args.dir, args);
  return { marker, package: marker?.package, kept: false };
}

/**
 * Verifies by hash that the executable or image is the one from before the upgrade, restores Deck's record of it,
 * and removes what the upgrade unpacked.
 */
export const restoreBinaries = hostAction<OldProgramsArgs>({
  name: 'recall-programs',
  impact: 'disruptive',
  args: OldProgramsArgs,
  effects: ({ dir }) => ({ replaces: [dir] }),
  async preflight(ctx, args) {
    if (!args.project) return [];
    const remote = await hostOf(ctx);
    const { package: before } = await packageBefore(remote, args);
    return before?.version === args.version ? oldImageFindings(remote, args, before) : [];
  },
  describe: (args) => ({
    commands: [
      programsCommand(args) + shell`   # must match the hash recorded for ${args.version}`,
      ...(args.upgradeId && !args.project ? ['# restore any plugins that the upgrade installed'] : []),
      shell`mv ${newPathsOf(args.dir).oldMarker} ${ownPathsOf(args.dir).marker}; rm -rf ${newPathsOf(args.dir).root}`,
    ],
  }),
  async apply(ctx, args) {
    const { dir, version, project } = args;
    const { marker, package: before, kept } = await packageBefore(ctx, args);
    if (project && before?.version === version)
      await switchImage(ctx, args, project, await oldImageOf(ctx, project, before));
    const now = await programsOf(ctx, args);
    if (before?.version !== version || !now || (kept && now !== before.binarySha256))
      throw new AppError('ROLLBACK-PROGRAMS', {
        en: `The restored binaries on ${ctx.conn.address} do not match version ${version}.`,
        zh: `恢复后 ${ctx.conn.address} 上的程序不是 ${version} 版本。`,
        seen: `recorded ${before?.version ?? 'nothing'} ${before?.binarySha256 ?? ''}, seen ${now ?? 'no file'}`,
        remedy: {
          en: 'Check the log of the step that restored the backup, then resume the run.',
          zh: '请查看恢复备份这一步骤的日志，然后继续执行。',
        },
      });
    // Binaries replaced outside Deck before the upgrade were backed up as they were.
    if (marker && now !== before.binarySha256)
      await writeMarker(ctx, dir, { ...marker, package: { ...before, binarySha256: now } });
    if (kept && !project)
      await runLong(ctx, restoreLinkedCommand(args, version), 'restore files behind links');
    // The backup lacks plugin directories outside the binaries.
    if (args.upgradeId && !project) {
      const restored = await runLong(
        ctx,
        restoreAllCommand({ dir, changeId: args.upgradeId }),
        'restore plugins',
      );
      for (const path of linesOf(restored))
        ctx.log({ en: `Restored the plugin in ${path}`, zh: `已恢复 ${path} 中的插件` });
    }
    const { oldMarker, root } = newPathsOf(dir);
    const bring = kept ? `mv -f ${quote(oldMarker)} ${quote(ownPathsOf(dir).marker)} && ` : '';
    await run(ctx, `${bring}rm -rf ${quote(root)}`, 'restore the installation record');
    const name = programsName(args);
    ctx.log({
      en: `${name} is back on version ${version}, with the same SHA-256 as before the upgrade (${now})`,
      zh: `${name}：版本 ${version}，SHA-256 ${now}，与升级前一致`,
    });
  },
});
