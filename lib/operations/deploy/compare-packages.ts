import { ComparePackagesArgs } from '@/lib/cluster/installations/args';
import { hashOf } from '@/lib/cluster/installations/hash';
import { packagePresent } from '@/lib/cluster/installations/package-on-host';
import { hostOf } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { Action } from '@/lib/runs/action';
import { downloadPackage } from './download-package';

/** Verifies that all hosts downloaded the same bytes, if no hash was known in advance. Runs every time. */
export const comparePackages: Action<ComparePackagesArgs> = {
  name: 'compare-packages',
  impact: 'disruptive',
  args: ComparePackagesArgs,
  describe: (args) => ({
    commands: args.hosts.map(
      ({ address, zip = args.zip }) => shell`sha256sum ${zip}   # on ${address}, equal on all hosts`,
    ),
  }),
  async apply(ctx, args) {
    const found = await Promise.all(
      args.hosts.map(async ({ id, address, zip = args.zip, download }) => {
        const host = await hostOf({ ...ctx, step: { ...ctx.step, hostId: id } });
        if (download && !(await packagePresent(host, download))) await downloadPackage.apply(host, download);
        return { place: `${address}:${zip}`, hash: await hashOf(host, zip) };
      }),
    );
    const seen = found.map(({ place, hash = '-' }) => `${place} ${hash}`).join('\n');
    ctx.log(seen);
    // A host that already has this version unpacked skips the download and has no zip.
    if (new Set(found.flatMap(({ hash }) => hash ?? [])).size <= 1) return;
    throw new AppError('DEPLOY-PACKAGES-DIFFER', {
      en: 'The DolphinDB package that the hosts downloaded is not identical on every host.',
      zh: '各主机下载到的安装包不一致。',
      seen,
      remedy: {
        en: 'Compare the checksums of the zip files that the hosts downloaded, and delete any file that differs from the others. Then resume the run to download that file again. Alternatively, upload the DolphinDB package to Deck.',
        zh: '请比对各主机所下载 zip 文件的校验和，删除与其他主机不一致的文件，然后继续执行以重新下载。也可改为将安装包上传到 Deck。',
      },
    });
  },
};
