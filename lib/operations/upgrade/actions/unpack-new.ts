import { NewProgramsArgs } from '@/lib/cluster/installations/args';
import { hashOf } from '@/lib/cluster/installations/hash';
import { isUnpacked } from '@/lib/cluster/installations/marker';
import {
  KEPT,
  newPathsOf,
  readyPackage,
  unzipLines,
  upgradeNoSpace,
} from '@/lib/cluster/installations/new-programs';
import { ownMarkerIn, run, runLong, tryLong } from '@/lib/cluster/installations/on-host';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { CHECK_MS, hostAction, runCheck } from '@/lib/cluster/installations/remote';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import { saveLinkedCommand } from '@/lib/operations/custom-files/linked';
import { requireStillStaged } from '@/lib/operations/shared/still-staged';
import type { HostContext } from '@/lib/runs/action';
import { verifyStaged } from './flush-programs';
import { closedLinks } from './linked-programs';

/** Unpacks on the same file system as the old binaries, so that each file can be renamed into place. */
function unpackCommand(dir: string, zip: string): string {
  const { root } = newPathsOf(dir);
  return [`rm -rf ${quote(root)} && mkdir -p ${quote(root)}`, ...unzipLines(dir, zip)].join('\n');
}

function badPackage(address: string, seen: string): AppError {
  return new AppError('UPGRADE-BAD-PACKAGE', {
    en: `The package on ${address} cannot be unpacked or is not a DolphinDB server package.`,
    zh: `${address} 上的安装包无法解压或不是 DolphinDB server 安装包。`,
    seen,
    remedy: {
      en: 'The installed binaries have not been changed. Click “Abandon the upgrade…” on the Maintenance → Upgrade page, upload the official DolphinDB server zip file again, and start a new upgrade.',
      zh: '尚未替换任何程序。请在“运维 → 升级”页点击“放弃升级…”，重新上传官方原始的 zip 安装包，再重新升级。',
      targets: ['operation upgrade-end'],
    },
  });
}

async function isInstalled(ctx: HostContext, args: NewProgramsArgs): Promise<boolean> {
  const marker = await ownMarkerIn(ctx, args.dir, args);
  return marker !== undefined && isUnpacked(marker, args.package);
}

/** Returns the SHA-256 of the staged package, unless its files have been deleted. */
async function stagedPackage(ctx: HostContext, dir: string): Promise<string | undefined> {
  const { server, manifest } = newPathsOf(dir);
  const found = await runCheck(
    ctx,
    shell`[ ! -d ${server} ] || [ ! -s ${manifest} ] || echo yes`,
    `check ${server}`,
  );
  return found.trim() === 'yes' ? readyPackage(ctx, dir) : undefined;
}

/** Unpacks the new package beside the running binaries and hashes every file. */
export const unpackNew = hostAction<NewProgramsArgs>({
  name: 'unpack-new',
  impact: 'disruptive',
  isRepeatable: true,
  args: NewProgramsArgs,
  needs: () => [{ programs: ['unzip', 'find', 'xargs', 'sha256sum'] }],
  describe: ({ dir, zip }) => ({
    commands: [
      shell`unzip -q -o ${zip} 'server/*' -d ${newPathsOf(dir).root}`,
      shell`rm -rf ${KEPT.map((name) => `${newPathsOf(dir).server}/${name}`)}   # an upgrade never replaces these`,
      shell`chmod +x ${newPathsOf(dir).server}/dolphindb; sha256sum of every file`,
    ],
  }),
  async check(ctx, args) {
    const { dir, package: pkg, zip } = args;
    if (await isInstalled(ctx, args)) return 'done';
    const ready = await stagedPackage(ctx, dir);
    return ready && ready === (pkg.sha256 ?? (await hashOf(ctx, zip))) ? 'done' : 'needed';
  },
  beforeStop: (ctx, args, own) =>
    requireStillStaged(ctx, own, async (remote) =>
      (await stagedPackage(remote, args.dir)) || (await isInstalled(remote, args))
        ? undefined
        : newPathsOf(args.dir).root,
    ),
  async apply(ctx, args) {
    const { dir, zip, package: pkg } = args;
    const sha256 = (await hashOf(ctx, zip)) ?? '';
    if (!sha256 || (pkg.sha256 && sha256 !== pkg.sha256))
      throw badPackage(ctx.conn.address, `${zip}: SHA-256 ${sha256 || 'none'}`);
    const { exitCode, seen } = await tryLong(ctx, unpackCommand(dir, zip), `unzip ${zip}`);
    if (exitCode !== 0) {
      const { root } = newPathsOf(dir);
      await run(ctx, `rm -rf ${quote(root)}`);
      throw mentionsError(seen, 'full')
        ? upgradeNoSpace(ctx.conn.address, seen)
        : badPackage(ctx.conn.address, seen || `exit ${exitCode}`);
    }
    await verifyStaged(ctx, dir);
    const closed = await closedLinks(ctx, args, true);
    if (closed) throw closed;
    const installed = (await ownMarkerIn(ctx, dir, args))?.package?.version ?? '';
    await runLong(ctx, saveLinkedCommand(args, installed), 'save files behind links');
    const { ready, server } = newPathsOf(dir);
    await ctx.conn.writeFile(ready, `${sha256}\n`, { timeoutMs: CHECK_MS, mode: 0o644, signal: ctx.signal });
    ctx.log({
      en: `unpacked ${pkg.fileName} to the temporary directory ${server}. The current installation in ${pathsOf(args).programs} has not changed`,
      zh: `${pkg.fileName} 已解压到 ${server}；${pathsOf(args).programs} 未作改动`,
    });
  },
});
