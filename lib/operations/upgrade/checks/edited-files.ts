import 'server-only';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import { installedAt } from '@/lib/cluster/records/node';
import { namedPaths, searchPath, settingsOf } from '@/lib/cluster/revisions/named-files';
import { FailedQueries } from '@/lib/cluster/rollout/failed-queries';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { versionName } from '@/lib/inventory/packages/name';
import type { PlannedPackage } from '@/lib/inventory/packages/to-plan-package';
import { findEdits } from '@/lib/operations/custom-files/find-edits';
import { listed } from '@/lib/operations/custom-files/findings';
import { type SaveEditsArgs, savedDirOf } from '@/lib/operations/custom-files/keep-edits';
import type { BackupPaths } from '@/lib/operations/metadata-backup/items';
import { db } from '@/lib/platform/db/client';

const FIND_MS = 120_000;

/** An installation with files that an upgrade could overwrite. */
export interface EditedFiles {
  hostId: string;
  address: string;
  args: SaveEditsArgs;
  /** Absolute. If not `compared`: the files modified after the installation. */
  edited: string[];
  compared: boolean;
  /** Why the search failed. */
  unanswered?: string;
}

type Version = { version: string; variant: string };

/** Finds edited package files in every installation outside containers. */
export async function gatherEdits(
  installations: ResolvedInstallation[],
  from: Version,
  to: PlannedPackage,
): Promise<EditedFiles[]> {
  const where = { ...from, image: false, ...(to.arch && { arch: { in: [to.arch, ''] } }) };
  const installed = await db().package.findMany({ where, select: { id: true, source: true, url: true } });
  const upload = installed.find(({ source }) => source === 'upload');
  const registeredUrl = installed.find((each) => each.url)?.url;
  // Hosts that download the new package can reach that server, so Deck expects the old package beside it.
  const oldName = to.fileName.replace(versionName(to), versionName(from));
  const url = to.url?.endsWith(to.fileName) && to.url.slice(0, -to.fileName.length) + oldName;
  const find = async (at: ResolvedInstallation): Promise<EditedFiles[]> => {
    const { hostId, address } = at;
    const args: SaveEditsArgs = {
      ...installedAt(at),
      from: from.version,
      to: to.version,
      ...(upload && { packageId: upload.id }),
      ...(to.source === 'download' && url && { url }),
      dirs: installations.flatMap((each) => (each.hostId === hostId ? [each.dir] : [])),
    };
    const failed = new FailedQueries();
    const found = await withHost(hostId, (conn) => findEdits({ conn, timeoutMs: FIND_MS }, at, args)).catch(
      failed.note,
    );
    if (found?.original && found.edited.length + found.others.length === 0) return [];
    const edited = (found?.edited ?? []).map((path) => `${pathsOf(at).programs}/${path}`);
    // Where files look edited, it is worth trying a download that may fail.
    if (!found?.original && edited.length > 0 && registeredUrl) args.url ??= registeredUrl;
    return [{ hostId, address, args, edited, compared: found?.original !== undefined, ...failed.facts() }];
  };
  return (await Promise.all(installations.filter((at) => !at.project && !at.watchedOnly).map(find))).flat();
}

const pathsIn = (all: EditedFiles[]) =>
  all.flatMap(({ address, edited }) => edited.map((path) => `${address}:${path}`));

function uncompared(all: EditedFiles[]): Finding[] {
  const [first] = all;
  if (!first) return [];
  const { from, url } = first.args;
  const saved = savedDirOf('', from).slice(1);
  const suspects = pathsIn(all);
  const message = url
    ? {
        en: `To preserve your edits to dolphindb.dos, modules and trading calendars, Deck compares these files with the originals. The hosts will download the package of the current version (${from}) for this comparison. If the download fails, the upgrade overwrites your edited files`,
        zh: `各主机将下载当前版本（${from}）的安装包用于比对，以保留您对 dolphindb.dos、模块和交易日历的修改。若下载失败，升级将覆盖您修改过的文件`,
      }
    : {
        en: `Deck does not have the package of version ${from}, so it cannot tell whether you have edited dolphindb.dos or the bundled modules. The upgrade overwrites these files with those of the new version`,
        zh: `Deck 没有 ${from} 版本的安装包，无法识别对 dolphindb.dos 和自带模块的修改，这些文件将被新版本替换`,
      };
  const details = {
    why: {
      en: `The upgrade replaces only files that came with DolphinDB, so modules that you added yourself are not affected. No dates are removed from your trading calendars. Before Deck replaces a file, it saves a copy to ${saved} in each installation directory.`,
      zh: `升级只替换 DolphinDB 自带的文件，您自行添加的模块不受影响，交易日历中的日期也不会被删除。被替换的现有文件将保存到各安装目录的 ${saved} 中。`,
    },
    remedy: {
      en: `If you have edited files that came with DolphinDB, upload the DolphinDB ${from} package to Deck before you upgrade. Deck can then compare your files with the originals and keep your edits.`,
      zh: `若您修改过 DolphinDB 自带的文件，请在升级前将 ${from} 版本的安装包上传到 Deck，以便比对并保留您的修改。`,
    },
  };
  const rule = 'UPGRADE-EDITS-UNKNOWN';
  return suspects.length > 0
    ? [finding.warning(rule, { ...message, ...details, seen: listed(suspects), accept: 'read' })]
    : [finding.info(rule, { ...message, ...details })];
}

const unsearched = ({ address, unanswered }: EditedFiles): Finding =>
  finding.warning('UPGRADE-EDITS-UNCHECKED', {
    en: `Deck could not search ${address} for edits to DolphinDB’s files. The run searches again before it replaces them`,
    zh: `Deck 未能在 ${address} 上检查 DolphinDB 自带文件是否被修改。任务会在替换这些文件前再次检查`,
    host: address,
    seen: unanswered,
    remedy: { en: 'Fix the error shown, and check again.', zh: '请排除所示错误后重新检查。' },
  });

/** Returns the upgrade review's findings about edited package files. */
export function editFindings(all: EditedFiles[] = []): Finding[] {
  const edited = pathsIn(all.filter(({ compared }) => compared));
  const kept = finding.info('UPGRADE-EDITS', {
    en: 'The files listed here were edited after DolphinDB was installed. During the upgrade, Deck makes the same edits in the new version of each file',
    zh: '以下文件在安装后被修改过，Deck 会将修改合并到新版本中',
    seen: listed(edited),
    why: {
      en: 'If your edits to a module or dictionary file conflict with the new version, Deck keeps your file unchanged. If your edits to the init script dolphindb.dos conflict, you must merge them by hand. The run’s log shows where the conflict is.',
      zh: '若您对模块或词典文件的修改与新版本冲突，Deck 会原样保留您的文件；若 dolphindb.dos 发生冲突，则需要您手动合并。冲突位置见任务日志。',
    },
  });
  return [
    ...(edited.length > 0 ? [kept] : []),
    ...uncompared(all.filter(({ compared, unanswered }) => !compared && !unanswered)),
    ...all.filter(({ unanswered }) => unanswered).map(unsearched),
  ];
}

/** These must match the server's version, and the package has its own. */
const VERSIONED: Record<string, string> = {
  init: 'dolphindb.dos',
  script: 'dolphindb.dos',
  pluginDir: 'plugins',
  webRoot: 'web',
  dolphinModulePath: '',
};

/** Warns of settings that make nodes read version-specific files from outside the package. Pure. */
export function outsideFindings(
  installations: ResolvedInstallation[],
  { documents }: BackupPaths,
): Finding[] {
  const lines = installations.flatMap((at) =>
    nodesIn(at).flatMap((node) =>
      namedPaths(settingsOf(node, documents))
        .filter(({ name }) => Object.hasOwn(VERSIONED, name))
        .filter(({ name, value }) => {
          const own = `${pathsOf(at).programs}/${VERSIONED[name]}`;
          return !at.project && !searchPath(at, node, value).includes(own);
        })
        .map(({ name, value }) => `${name}=${value}`),
    ),
  );
  if (lines.length === 0) return [];
  return [
    finding.warning('UPGRADE-OUTSIDE', {
      en: 'These settings point to files outside the DolphinDB package. Those files will not be upgraded or rolled back, except for plugins that you have uploaded',
      zh: '以下配置引用了安装包之外的文件，除已上传的插件外，升级和回退均不会改动这些文件',
      seen: listed(lines),
      remedy: {
        en: 'Update these files yourself. Plugins and DolphinDB’s init script (dolphindb.dos) must match the server version.',
        zh: '插件和初始化脚本须与 server 版本一致，请手动更新。',
      },
    }),
  ];
}
