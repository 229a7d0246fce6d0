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
import { CHECK_MS, hostAction, hostOf, runCheck } from '@/lib/cluster/installations/remote';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors';
import { mentionsError } from '@/lib/core/system-errors';
import { saveLinkedCommand } from '@/lib/operations/custom-files/linked';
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
      en: 'The installed binaries have not been changed. Upload the official DolphinDB server zip file again.',
      zh: '尚未替换任何程序。请重新上传官方原始的 zip 安装包。',
    },
  });
}

const notStaged = (address: string, dir: string): AppError =>
  new AppError('UPGRADE-NOT-STAGED', {
    en: `The unpacked package has disappeared from ${newPathsOf(dir).root} on ${address}, so Deck stops no further node.`,
    zh: `${address} 上 ${newPathsOf(dir).root} 中已解压的安装包已不存在，因此 Deck 不再停止任何节点。`,
    remedy: {
      en: 'Continue the upgrade on the Maintenance → Upgrade page. Deck then unpacks the package again.',
      zh: '请在“运维 → 升级”页继续升级，Deck 会重新解压安装包。',
      targets: ['operation continue-upgrade', 'page upgrade'],
    },
  });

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
      shell`rm -rf ${newPathsOf(dir).server}/{${KEPT.join(',')}}   # an upgrade never replaces these`,
      shell`chmod +x ${newPathsOf(dir).server}/dolphindb; sha256sum of every file`,
    ],
  }),
  async check(ctx, args) {
    const { dir, package: pkg, zip } = args;
    if (await isInstalled(ctx, args)) return 'done';
    const ready = await stagedPackage(ctx, dir);
    return ready && ready === (pkg.sha256 ?? (await hashOf(ctx, zip))) ? 'done' : 'needed';
  },
  // Hours or a pause may lie between this step and the replacement.
  async beforeStop(ctx, args, { hostId }) {
    // The data nodes stop first, so that stop answers for every host.
    if (ctx.step.hostId && ctx.step.hostId !== hostId) return;
    const isMissing = async (remote: HostContext): Promise<boolean> =>
      !(await stagedPackage(remote, args.dir)) && !(await isInstalled(remote, args));
    // A host that does not respond is the business of the other checks.
    const remote = await hostOf(ctx, hostId).catch(() => undefined);
    if (remote && (await isMissing(remote))) throw notStaged(remote.conn.address, args.dir);
  },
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
