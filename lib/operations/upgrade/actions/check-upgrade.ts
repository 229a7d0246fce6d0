import { noSpace } from '@/lib/cluster/backup-files/errors';
import type { PackageArgs } from '@/lib/cluster/installations/args';
import { occupied } from '@/lib/cluster/installations/claim';
import {
  quickFacts,
  spaceMissing,
  toolsMissing,
  wrongArchitecture,
} from '@/lib/cluster/installations/host-facts';
import { isUnpacked } from '@/lib/cluster/installations/marker';
import { readyPackage } from '@/lib/cluster/installations/new-programs';
import { ownMarkerIn, readOnlyStep } from '@/lib/cluster/installations/on-host';
import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { hostOf } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { formatBytes } from '@/lib/core/format/units';
import type { Text } from '@/lib/core/text';
import { buildFits } from '@/lib/inventory/packages/name';
import type { Action, ActionContext } from '@/lib/runs/action';
import { CheckUpgradeArgs } from '../args';

const TOOLS = ['sha256sum', 'setsid', 'find', 'awk'];
const toolsFor = ({ project }: CheckUpgradeArgs) => [project ? 'docker' : 'unzip', ...TOOLS];

/**
 * A package left by an earlier upgrade is the installed one. So without a known hash, any other package counts as
 * the new one.
 */
function isReady(ready: string | undefined, installed: { sha256: string }, { sha256 }: PackageArgs): boolean {
  return sha256 ? ready === sha256 : ready !== undefined && ready !== installed.sha256;
}

async function inspect(ctx: ActionContext, args: CheckUpgradeArgs): Promise<Text> {
  const remote = await hostOf(ctx);
  const { dir, package: pkg, needBytes } = args;
  const marker = await ownMarkerIn(remote, dir, args);
  if (!marker?.package) throw occupied(remote.conn.address, dir, 'not installed by Deck');
  const facts = await quickFacts(remote, dir, toolsFor(args));
  if (facts.missingTools.length > 0) throw toolsMissing(remote.conn.address, facts.missingTools);
  if (pkg.arch && facts.machine && pkg.arch !== facts.machine)
    throw wrongArchitecture(remote.conn.address, facts.machine, pkg.arch);
  if (!buildFits(marker.package.variant, pkg))
    throw new AppError('UPGRADE-VARIANT', {
      en: `The DolphinDB build (standard, ABI or JIT) on ${remote.conn.address} differs from the package’s build.`,
      zh: `${remote.conn.address} 上 DolphinDB 的变体（标准版、ABI 或 JIT）与安装包不同。`,
      seen: `${marker.package.variant || 'standard'} / ${pkg.variant || 'standard'}`,
    });
  const done = isUnpacked(marker, pkg) || isReady(await readyPackage(remote, dir), marker.package, pkg);
  if (!done && facts.freeBytes < needBytes)
    throw spaceMissing(remote.conn.address, dir, facts.freeBytes, needBytes);
  if (!done && args.base) {
    const { freeBytes } = await quickFacts(remote, args.base.dir, []);
    if (freeBytes < args.base.needBytes)
      throw noSpace(remote.conn.address, args.base.dir, args.base.needBytes, freeBytes);
  }
  const { fileName } = marker.package;
  const free = formatBytes(facts.freeBytes);
  const needed = formatBytes(needBytes);
  return {
    en: `Disk space in ${dir}: ${free} free, ${needed} needed for the upgrade. The host currently runs ${fileName}`,
    zh: `${dir} 剩余空间 ${free}，升级需要 ${needed}。当前安装包为 ${fileName}`,
  };
}

/** Checks one installation's owner, build, architecture, tools and disk space. Read-only, never skipped, and also fails a dry run. */
export const checkUpgradeHost: Action<CheckUpgradeArgs> = {
  name: 'check-upgrade',
  impact: 'disruptive',
  isRepeatable: true,
  args: CheckUpgradeArgs,
  describe: (args) => ({
    commands: [
      shell`cat ${ownPathsOf(args.dir).marker}`,
      shell`command -v ${toolsFor(args)}`,
      shell`df -Pk ${args.dir}; uname -m`,
    ],
  }),
  ...readOnlyStep(inspect),
};
