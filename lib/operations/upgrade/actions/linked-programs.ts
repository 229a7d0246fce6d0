import { listLinks, type Remote, rowsOf } from '@/lib/cluster/backup-files/list-links';
import { KEPT, newPathsOf } from '@/lib/cluster/installations/new-programs';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { hostOf } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError, findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { isSystemPath } from '@/lib/operations/metadata-backup/follow-links';
import { binariesOf, tracesIn } from '@/lib/operations/metadata-backup/package-files';
import type { PreflightContext } from '@/lib/runs/action';

/** The directories that every package has. */
const SHIPPED = /^(web|plugins|modules|marketHoliday|dict)$/;
/** Other programs may run or load the target of such a link, so an upgrade replaces the link instead. */
const BINARY = /^dolphindb$|\.so(\.[\d.]+)?$/;

/** A link to a file outside the binaries' directory. */
export interface LinkedFile {
  /** Relative to that directory. */
  path: string;
  real: string;
}

async function linksIn(remote: Remote, at: InstalledAt) {
  const binaries = binariesOf(at);
  const { path: programs, except: own = [] } = binaries;
  // A server's data among the binaries may be millions of files.
  const except = [...KEPT, ...own, ...(await tracesIn(remote, binaries))];
  const [{ real = programs, links = [] } = {}] = await listLinks(remote, [{ path: programs, except }]);
  const outside = links.filter((link) => !isWithin(link.real, real));
  const files = outside.filter(({ leadsTo }) => leadsTo === 'file');
  const isReplaced = (link: LinkedFile): boolean => BINARY.test(link.path) || isSystemPath(link.real);
  return { links, replaced: files.filter(isReplaced), kept: files.filter((link) => !isReplaced(link)) };
}

/** Returns the linked scripts and other files whose new versions are written to the links' targets. */
export async function keptLinks(remote: Remote, at: InstalledAt): Promise<LinkedFile[]> {
  return (await linksIn(remote, at)).kept;
}

/** Returns shell lines that move staged files onto the targets of their links. They run in the staged directory. */
export const writeThroughLines = (files: readonly LinkedFile[]): string[] =>
  files.map(({ path, real }) => {
    const from = `./${path}`;
    const half = `${real}.deck-new`;
    return shell`if [ -f ${from} ]; then cp ${from} ${half}; chmod --reference=${real} ${half}; mv -f -T ${half} ${real}; rm ${from}; fi`;
  });

const CLOSED = `closed() { [ -d "$2" ] && [ -w "$2" ] && [ -x "$2" ] || printf '%s -> %s\\n' "$1" "$2"; }`;

/**
 * Returns an error if the upgrade must write behind a link and cannot. Before the package is `staged`, only what
 * every package has is checked.
 */
export async function closedLinks(
  remote: Remote,
  at: InstalledAt,
  staged: boolean,
): Promise<AppError | undefined> {
  const { links, kept } = await linksIn(remote, at);
  const { programs } = pathsOf(at);
  const check = (test: '-d' | '-f', path: string, dir: string, always: boolean): string[] => {
    const line = shell`closed ${`${programs}/${path}`} ${dir}`;
    if (staged) return [`[ ! ${test} ${quote(`${newPathsOf(at.dir).server}/${path}`)} ] || ${line}`];
    return always ? [line] : [];
  };
  const lines = [
    ...links.flatMap(({ path, real }) => check('-d', path, real, SHIPPED.test(path))),
    ...kept.flatMap(({ path, real }) =>
      check('-f', path, real.replace(/\/[^/]*$/, '') || '/', path === 'dolphindb.dos'),
    ),
  ];
  const closed = lines.length > 0 ? (await rowsOf(remote, [CLOSED, ...lines])).flat() : [];
  if (closed.length === 0) return undefined;
  const host = remote.conn.address;
  return new AppError('UPGRADE-LINK-CLOSED', {
    en: `The upgrade must write new files behind symbolic links on ${host}, but the listed directories are missing or the SSH user cannot write to them. No node has been stopped.`,
    zh: `升级需要向 ${host} 上符号链接指向的位置写入新文件，但所列目录不存在或 SSH 用户没有写权限。尚未停止任何节点。`,
    seen: closed.join('\n'),
    remedy: {
      en: 'Create each directory and give the SSH user write permission on it, or replace the link with a copy of its target. Then try again.',
      zh: '请创建各目录并授予 SSH 用户写权限，或用目标的副本替换相应链接，然后重试。',
    },
  });
}

/** Checks the links among an installation's binaries for the review. */
export async function linkPreflight(base: PreflightContext, at: InstalledAt): Promise<Finding[]> {
  if (at.project) return [];
  const ctx = await hostOf(base);
  const host = ctx.conn.address;
  const closed = await closedLinks(ctx, at, false);
  const found = closed ? [{ ...findingOf(closed), host }] : [];
  const { replaced } = await linksIn(ctx, at);
  if (replaced.length === 0) return found;
  const { programs } = pathsOf(at);
  return [
    ...found,
    finding.warning('UPGRADE-LINK-REPLACED', {
      en: `The listed binaries on ${host} are symbolic links. If the new package has a file of the same name, that file replaces the link`,
      zh: `${host} 上所列的程序文件是符号链接。若新安装包中有同名文件，该文件将替换链接`,
      host,
      accept: 'read',
      seen: replaced.map(({ path, real }) => `${programs}/${path} -> ${real}`).join('\n'),
      why: {
        en: 'Other programs may use the targets, so Deck does not overwrite them. A rollback restores the links.',
        zh: '其他程序可能也在使用链接的目标，因此 Deck 不会覆盖它们。回退时会恢复这些链接。',
      },
      remedy: {
        en: 'If you still need a link after the upgrade, create it again.',
        zh: '若升级后仍需要某个链接，请重新创建。',
      },
    }),
  ];
}

/** `upgrade.sh` copies with `cp -rf`, which fails on a linked directory and overwrites the target of a linked file. */
export async function scriptLinkPreflight(base: PreflightContext, at: InstalledAt): Promise<Finding[]> {
  const ctx = await hostOf(base);
  const { links, replaced } = await linksIn(ctx, at);
  const isShipped = (path: string): boolean => SHIPPED.test(path.split('/')[0] ?? '');
  const folders = links.filter(
    ({ path, leadsTo }) => SHIPPED.test(path) || (leadsTo === 'directory' && isShipped(path)),
  );
  const lines = [...folders, ...replaced].map(
    ({ path, real }) => `${pathsOf(at).programs}/${path} -> ${real}`,
  );
  if (lines.length === 0) return [];
  const host = ctx.conn.address;
  return [
    finding.error('UPGRADE-SCRIPT-LINKS', {
      en: `upgrade.sh cannot safely upgrade ${host}. It fails on linked directories, and it overwrites the targets of linked binaries`,
      zh: `upgrade.sh 无法安全地升级 ${host}：遇到目录链接时会失败，遇到程序文件的链接时会覆盖其目标`,
      host,
      seen: lines.join('\n'),
      remedy: {
        en: 'Choose an upgrade method that does not use upgrade.sh, or replace each listed link with a copy of its target.',
        zh: '请选择不使用 upgrade.sh 的升级方式，或用目标的副本替换所列的每个链接。',
      },
    }),
  ];
}
