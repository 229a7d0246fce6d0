import type { InstalledAt } from '@/lib/cluster/records/node';
import { listContents } from '@/lib/core/commands/contents';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';
import type { PackageArgs } from './args';
import type { Marker } from './marker';
import { pathsOf } from './paths';
import { usersOfBinary } from './process/processes';
import { runCheck } from './remote';

/** True if an unpacked package was never started, so that it can be replaced without loss. */
export async function replaceable(ctx: HostContext, at: InstalledAt): Promise<boolean> {
  const { data } = pathsOf(at);
  const entries = await runCheck(
    ctx,
    `${absentTest(quote(data))} || ${listContents(quote(data))} 2>&1`,
    `list ${data}`,
  );
  if (entries.trim() !== '') return false;
  return (await usersOfBinary(ctx, at)).length === 0;
}

/**
 * Returns the error for an installation that has run with a different package. Replacing it requires an upgrade,
 * which takes a backup and follows a set order.
 */
export function otherPackage(
  address: string,
  dir: string,
  found: NonNullable<Marker['package']>,
  wanted: PackageArgs,
): AppError {
  return new AppError('DEPLOY-OTHER-PACKAGE', {
    en: `${found.fileName} is already installed in ${dir} on ${address}, but you chose to deploy ${wanted.fileName}.`,
    zh: `${address} 上的 ${dir} 中已安装 ${found.fileName}，而您选择部署的是 ${wanted.fileName}。`,
    seen: `${found.fileName}, SHA-256 ${found.sha256}`,
    remedy: {
      en: 'Select the package that is already installed, or choose another directory. To change the version, upgrade the cluster instead.',
      zh: '请选择已安装的那个安装包，或更换安装目录。如需更换版本，请升级集群。',
    },
  });
}
