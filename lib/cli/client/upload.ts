import { basename } from 'node:path';
import { isSavedImage } from '@/lib/inventory/packages/saved-image';
import { UsageError } from '../usage-error';
import type { ClientCommand } from './context';
import { ensureUpload, type UploadKind } from './ensure-upload';
import { EXIT } from './failure';

function kindOf(file: string, cluster: string | undefined): UploadKind {
  const name = basename(file);
  if (isSavedImage(name) || /^DolphinDB_(Linux|ARM|Win)64_.*\.zip$/i.test(name)) return 'package';
  if (cluster && /\.(zip|do[sm])$/i.test(name)) return 'plugin';
  if (/\.lic\b/i.test(name)) return 'licence';
  throw new UsageError({
    en: `${file}: a package needs its original name, such as DolphinDB_Linux64_V3.00.4.zip. A saved image ends in .tar, .tar.gz or .tgz, and a licence in .lic. A plugin (.zip), module or script (.dos, .dom) needs --cluster NAME`,
    zh: `${file}：安装包须保留原文件名，如 DolphinDB_Linux64_V3.00.4.zip。镜像文件以 .tar、.tar.gz 或 .tgz 结尾，许可证以 .lic 结尾。插件（.zip）、模块或脚本（.dos、.dom）需要 --cluster NAME`,
  });
}

/** Prints only the id to standard output, so that a script can pass it on. */
export const upload: ClientCommand = async (file, context) => {
  const { api, out, flags } = context;
  const kind = kindOf(file, flags.cluster);
  const clusterId = flags.cluster && (await api.cluster(flags.cluster)).id;
  const result = await ensureUpload(kind, file, { dryRun: flags['dry-run'], clusterId }, context);
  if (result.id) out.line(result.id);
  out.result({ kind, ...result });
  return EXIT.ok;
};
