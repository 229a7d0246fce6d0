import pMap from 'p-map';
import { execWhole } from '@/lib/cluster/installations/remote';
import { nearestExisting, REAL_PATH } from '@/lib/core/commands/directories';
import { isHidden } from '@/lib/core/commands/hidden-path';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { errorEnding } from '@/lib/core/errors/system-errors';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { askHostOnce } from './ask-host-once';
import { chosen, type Part } from './commands';

const LIST_MS = 120_000;

/** A host to query, in a review or in a run. */
export interface Remote {
  conn: HostConnection;
  signal?: AbortSignal;
}

/** A symbolic link in a part. */
export interface Link {
  /** Relative to the part's directory. */
  path: string;
  /** The link's own text. */
  target: string;
  /** Where it ends, with every link on the way resolved. */
  real: string;
  /** `closed`: behind a directory that the user cannot enter. `nothing`: it dangles or loops. */
  leadsTo: 'directory' | 'file' | 'closed' | 'nothing' | 'other';
}

const DESCRIBE = [
  'for l; do r=$(readlink -m -- "$l")',
  'if [ -d "$l" ]; then k=directory; elif [ -f "$l" ]; then k=file; elif [ -e "$l" ]; then k=other',
  `else ${nearestExisting('$r')}; k=nothing; [ ! -d "$d" ] || [ -x "$d" ] || k=closed; fi`,
  `printf '%s\\t%s\\t%s\\t%s\\n' $k "\${l#./}" "$(readlink -- "$l")" "$r"; done`,
].join('\n');

/** Runs read-only commands and returns their lines, split at tabs. */
export async function rowsOf(
  { conn, signal }: Remote,
  commands: string[],
  label = 'check symbolic links',
): Promise<string[][]> {
  if (commands.length === 0) return [];
  const options = {
    timeoutMs: LIST_MS,
    untilStalled: true,
    readOnly: true,
    label,
    ...(signal && { signal }),
  };
  const { stdout } = await execWhole(conn, `${commands.join('\n')}\ntrue`, options);
  return stdout.split('\n').flatMap((line) => (line === '' ? [] : [line.split('\t')]));
}

/** A part's directory and the links in it. */
export interface LinksOfPart {
  /** The directory with every link resolved. */
  real: string;
  /** The link's text, if the directory itself is a link. */
  rootLink?: string;
  links: Link[];
  /** Why there may be more links. A backup's own check reports these directories. */
  unread: string[];
}

/** Running nodes delete directories, and only root can read a file system's own. */
const HARMLESS = new RegExp(`: ${errorEnding('missing')}|/lost[+]found.?: `);

const linksCommand = (part: Part): string =>
  [
    `p=${quote(part.path)} t=; [ ! -L "$p" ] || t=$(readlink -- "$p")`,
    `real "$p"; printf 'part\\t%s\\t%s\\n' "$r" "$t"`,
    `if ${isHidden('"$p/."')}; then printf 'unread\\t%s\\n' "$_why"; elif [ -d "$p" ]; then`,
    `{ errors=$(cd "$p" && exec ${chosen(part)} -type l -exec sh -c ${quote(DESCRIBE)} sh {} + 2>&1 >&3); } 3>&1 ||`,
    `printf '%s\\n' "\${errors:-find did not finish}" | sed 's/^/unread\\t/'; fi`,
  ].join('\n');

/** Lists the links of each part, in the order of the parts. A part that does not exist has none. */
export const listLinks = (remote: Remote, parts: readonly Part[]): Promise<LinksOfPart[]> =>
  askHostOnce(remote.conn, parts, linksCommand, (some) => readLinks(remote, some));

async function readLinks(remote: Remote, parts: Part[]): Promise<LinksOfPart[]> {
  const commands = [REAL_PATH, ...parts.map(linksCommand)];
  const found: LinksOfPart[] = [];
  for (const [word, path = '', target = '', real] of await rowsOf(remote, commands)) {
    if (word === 'part')
      found.push({ real: path, ...(target !== '' && { rootLink: target }), links: [], unread: [] });
    else if (word === 'unread' && !HARMLESS.test(path)) found.at(-1)?.unread.push(path);
    else if (real) found.at(-1)?.links.push({ path, target, real, leadsTo: word as Link['leadsTo'] });
  }
  for (const { links } of found) links.sort((a, b) => (a.path < b.path ? -1 : 1));
  return found;
}

/** Like `listLinks`, but throws LINKS-UNCHECKED if it could not search everything. */
export async function listAllLinks(remote: Remote, parts: readonly Part[]): Promise<LinksOfPart[]> {
  const found = await listLinks(remote, parts);
  const partial = found.find(({ unread }) => unread.length > 0);
  if (!partial) return found;
  throw new AppError('LINKS-UNCHECKED', {
    en: `Deck could not search all of ${partial.real} on ${remote.conn.address}, so it cannot tell where its symbolic links lead.`,
    zh: `Deck 未能完整搜索 ${remote.conn.address} 上的 ${partial.real}，无法判断其中的符号链接指向何处。`,
    seen: partial.unread.slice(0, 10).join('\n'),
    remedy: {
      en: 'Check the disk, and give the SSH user permission to read the listed directories. Then try again.',
      zh: '请检查磁盘，并为 SSH 用户授予所列目录的读权限，然后重试。',
    },
  });
}

async function resolve(remote: Remote, paths: string[]): Promise<string[]> {
  const command = shell`all=$(readlink -m -- ${paths}) && printf '%s\\n' "$all"`;
  const lines = (await rowsOf(remote, [command])).map((row) => row.join('\t'));
  if (lines.length === paths.length) return lines;
  // A path has failed, or has a line break.
  if (paths.length === 1) return lines.length > 0 ? [lines.join('\n')] : paths;
  return (await pMap(paths, (path) => resolve(remote, [path]), { concurrency: 1 })).flat();
}

/** Returns the paths with every link resolved. They need not exist. */
export const realPaths = (remote: Remote, paths: readonly string[]): Promise<string[]> =>
  askHostOnce(
    remote.conn,
    paths,
    (path) => `real ${path}`,
    (some) => resolve(remote, some),
  );

/** Returns the path that a link names. It is not normalized, because `..` after a link is not the parent. */
export const namedBy = (link: string, target: string): string =>
  target.startsWith('/') ? target : `${link.slice(0, link.lastIndexOf('/'))}/${target}`;
