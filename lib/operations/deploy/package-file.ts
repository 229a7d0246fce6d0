import { hostOf } from '@/lib/cluster/installations/remote';
import { sources } from '@/lib/cluster/records/sources';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { damageOf } from '@/lib/inventory/packages/intact';
import type { ActionContext, HostContext } from '@/lib/runs/action';

const damaged = (name: string, seen: string): Finding =>
  finding.error('PACKAGE-DAMAGED', {
    en: `Deck’s copy of ${name} is damaged.`,
    zh: `Deck 中保存的 ${name} 已损坏。`,
    seen,
    remedy: {
      en: 'Download the package from DolphinDB again and upload it. It replaces the damaged copy.',
      zh: '请重新从官网下载安装包并上传，新文件会替换已损坏的文件。',
    },
  });

/** A restored Deck may know a package without having its file. That blocks a step unless its host has the package. A damaged zip always does. */
export const needsPackageFile =
  <A extends { package: { id: string; fileName: string } }>(
    isOnHost: (ctx: HostContext, args: A) => Promise<boolean>,
    { isZip = false } = {},
  ) =>
  async (ctx: ActionContext, args: A): Promise<Finding[]> => {
    try {
      const { path } = await sources().packageFile(args.package.id);
      const damage = isZip ? await damageOf(path) : undefined;
      return damage ? [damaged(args.package.fileName, damage)] : [];
    } catch (error) {
      // The step itself reports any other failure, if it turns out to need the file.
      if (!isAppError(error)) return [];
      return (await isOnHost(await hostOf(ctx), args)) ? [] : [findingOf(error)];
    }
  };
