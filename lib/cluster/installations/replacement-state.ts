import type { InstalledAt } from '@/lib/cluster/records/node';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { AppError } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';
import type { NewProgramsArgs } from './args';
import { ownMarker } from './claim';
import { programsName, programsOf } from './image';
import { inspectDirectory, isUnpacked, Marker, writeMarker } from './marker';
import { misplaced, newPathsOf } from './new-programs';
import { usersOfBinary } from './process/processes';
import { CHECK_MS } from './remote';

type Installation = Pick<
  NewProgramsArgs,
  'clusterId' | 'clusterName' | 'dir' | 'places' | 'project' | 'package'
>;

/** Throws UPGRADE-RUNNING while a process of the installation runs. */
export async function requireStopped(ctx: HostContext, at: InstalledAt): Promise<void> {
  const { dir } = at;
  const running = await usersOfBinary(ctx, at);
  if (running.length === 0) return;
  throw new AppError('UPGRADE-RUNNING', {
    en: `Processes from ${dir} are still running on ${ctx.conn.address}, so Deck did not replace the binaries.`,
    zh: `${ctx.conn.address} 上仍有从 ${dir} 启动的进程在运行，因此 Deck 未替换程序文件。`,
    seen: running.map(({ pid, args }) => `${pid}: ${hideSecrets(args).join(' ')}`).join('\n'),
    remedy: {
      en: 'Stop the processes that were started from the installation directory, then resume the run. If the processes come back, check whether a system service or the datanodeRestartInterval parameter is restarting them.',
      zh: '请停止从安装目录启动的进程，再继续执行任务。若进程再次出现，请检查是否被系统服务或 datanodeRestartInterval 参数自动拉起。',
    },
  });
}

/** True if this upgrade has already saved the old marker. One saved by an earlier upgrade names a different package. */
function isKept(kept: Buffer | undefined, { package: now }: Marker): boolean {
  if (!kept) return false;
  const { package: before } = Marker.parse(JSON.parse(kept.toString('utf8')));
  return before?.sha256 === now?.sha256 && before?.version === now?.version;
}

/** Saves the old package's marker for a rollback, once, with the hash of the binaries that are actually installed. */
export async function keepRecord(
  ctx: HostContext,
  at: Pick<NewProgramsArgs, 'dir' | 'places' | 'project' | 'package'>,
  marker: Marker,
  ran?: Partial<Marker['package']>,
): Promise<void> {
  const { oldMarker } = newPathsOf(at.dir);
  const options = { timeoutMs: CHECK_MS, signal: ctx.signal };
  if (!marker.package || isUnpacked(marker, at.package)) return;
  if (isKept(await ctx.conn.readFile(oldMarker, options), marker)) return;
  const seen = ran ?? { binarySha256: (await programsOf(ctx, at)) ?? marker.package.binarySha256 };
  const content = `${JSON.stringify({ ...marker, package: { ...marker.package, ...seen } }, null, 2)}\n`;
  await ctx.conn.writeFile(oldMarker, content, { ...options, mode: 0o644 });
}

/** Throws UPGRADE-INCOMPLETE unless every file of the new package is in place. */
export async function requireInPlace(ctx: HostContext, at: InstalledAt): Promise<void> {
  const left = await misplaced(ctx, at);
  if (left && left.length === 0) return;
  throw new AppError('UPGRADE-INCOMPLETE', {
    en: `The binaries on ${ctx.conn.address} do not match the new package.`,
    zh: `${ctx.conn.address} 上的程序与新安装包不一致。`,
    seen: left?.join('\n') ?? `${newPathsOf(at.dir).manifest} is gone`,
    remedy: { en: 'Resume, or roll back.', zh: '请继续执行，或回退。' },
  });
}

/** True if Deck's marker names the new package and no file differs from it. */
export async function isReplaced(ctx: HostContext, args: Installation): Promise<boolean> {
  const { dir, package: pkg } = args;
  const marker = ownMarker(ctx.conn.address, dir, await inspectDirectory(ctx, dir), args);
  if (!marker || !isUnpacked(marker, pkg)) return false;
  if (args.project) return (await programsOf(ctx, args)) === marker.package?.binarySha256;
  const left = await misplaced(ctx, args);
  return left === undefined || left.length === 0;
}

/** Records the currently installed binaries in Deck's marker. `sha256` is the package's hash. */
export async function recordPrograms(ctx: HostContext, args: Installation, sha256: string): Promise<void> {
  const binarySha256 = (await programsOf(ctx, args)) ?? '';
  const { fileName, version, variant } = args.package;
  await writeMarker(ctx, args.dir, {
    cluster: { id: args.clusterId, name: args.clusterName },
    package: { fileName, version, variant, sha256, binarySha256 },
  });
  ctx.log(`${programsName(args)}: ${fileName}, SHA-256 ${binarySha256}`);
}
