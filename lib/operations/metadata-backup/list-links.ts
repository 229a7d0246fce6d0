import { execWhole } from '@/lib/cluster/installations/remote';
import { quote } from '@/lib/core/commands/quote';
import type { HostConnection } from '@/lib/protocols/ssh/types';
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
  'else d=$r; while [ ! -e "$d" ]; do d=$(dirname -- "$d"); done; k=nothing; [ ! -d "$d" ] || [ -x "$d" ] || k=closed; fi',
  `printf '%s\\t%s\\t%s\\t%s\\n' $k "\${l#./}" "$(readlink -- "$l")" "$r"; done`,
].join('\n');

/** Runs read-only commands and returns their lines, split at tabs. */
export async function rowsOf(
  { conn, signal }: Remote,
  commands: string[],
  label = 'check symbolic links',
): Promise<string[][]> {
  if (commands.length === 0) return [];
  const options = { timeoutMs: LIST_MS, untilStalled: true, label, ...(signal && { signal }) };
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
}

/** Lists the links of each part, in the order of the parts. A part that does not exist has none. */
export async function listLinks(remote: Remote, parts: readonly Part[]): Promise<LinksOfPart[]> {
  const commands = parts.flatMap((part) => [
    `p=${quote(part.path)}; printf 'part\\t%s\\t%s\\n' "$(readlink -m -- "$p")" "$(readlink -- "$p")"`,
    `( cd "$p" && ${chosen(part)} -type l -exec sh -c ${quote(DESCRIBE)} sh {} + ) 2>/dev/null`,
  ]);
  const found: LinksOfPart[] = [];
  for (const [word, path = '', target = '', real] of await rowsOf(remote, commands)) {
    if (word === 'part') found.push({ real: path, ...(target !== '' && { rootLink: target }), links: [] });
    else if (real) found.at(-1)?.links.push({ path, target, real, leadsTo: word as Link['leadsTo'] });
  }
  for (const { links } of found) links.sort((a, b) => (a.path < b.path ? -1 : 1));
  return found;
}

/** Returns the paths with every link resolved. They need not exist. */
export async function realPaths(remote: Remote, paths: readonly string[]): Promise<string[]> {
  const commands = paths.map((path) => `readlink -m -- ${quote(path)} || printf '%s\\n' ${quote(path)}`);
  return (await rowsOf(remote, commands)).map((row) => row.join('\t'));
}

/** Returns the path that a link names. It is not normalized, because `..` after a link is not the parent. */
export const namedBy = (link: string, target: string): string =>
  target.startsWith('/') ? target : `${link.slice(0, link.lastIndexOf('/'))}/${target}`;
