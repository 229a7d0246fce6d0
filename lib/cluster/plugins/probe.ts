import { execWhole, linesOf } from '@/lib/cluster/installations/remote';
import { FILE_SYSTEM_PATTERN } from '@/lib/core/commands/contents';
import { REAL_PATH } from '@/lib/core/commands/directories';
import { quoteAll } from '@/lib/core/commands/quote';
import { decodeText } from '@/lib/core/encoding/decode';
import { AppError } from '@/lib/core/errors/errors';
import { type Description, isSamePlugin, parseDescription } from '@/lib/inventory/plugins/description';
import type { PluginLoad } from '@/lib/inventory/plugins/schemas';
import { loadsIn } from '@/lib/inventory/plugins/script-loads';
import type { HostConnection } from '@/lib/protocols/ssh/types';

export const READING = { timeoutMs: 15_000, readOnly: true, label: 'read plugins and start-up scripts' };

export interface Probed {
  /** `closed`: the user may not read it, or may not look into a directory above it. */
  type: 'directory' | 'file' | 'none' | 'closed';
  real: string;
}

export const closedPath = (host: string, path: string): AppError =>
  new AppError('PLUGIN-PATH-CLOSED', {
    en: `The SSH user cannot read ${path} on ${host}.`,
    zh: `SSH 用户无法读取 ${host} 上的 ${path}。`,
    remedy: { en: 'Give the SSH user read permission on it.', zh: '请授予 SSH 用户对该路径的读权限。' },
  });

async function rowsOf(conn: HostConnection, command: string): Promise<string[][]> {
  return linesOf((await execWhole(conn, `${REAL_PATH}\n${command}`, READING)).stdout).map((line) =>
    line.split('\t'),
  );
}

/** Finds out what is at these paths, and returns a function to look one up. */
export async function probePaths(conn: HostConnection, paths: string[]): Promise<(path: string) => Probed> {
  const all = [...new Set(paths)];
  const command = `for p in ${quoteAll(all)}; do
a=$p; while [ -n "$a" ] && [ ! -e "$a" ]; do a=\${a%/*}; done
if [ -d "$a" ] && [ ! -x "$a" ]; then t=closed; elif [ ! -e "$p" ]; then t=none; elif [ ! -r "$p" ]; then t=closed
elif [ -d "$p" ]; then t=directory; else t=file; fi
real "$p"; printf '%s\\t%s\\t%s\\n' "$p" $t "$r"; done`;
  const rows = all.length > 0 ? await rowsOf(conn, command) : [];
  const found = new Map(rows.map(([path, type, real]) => [path, { type, real: real || path } as Probed]));
  return (path) => found.get(path) ?? { type: 'closed', real: path };
}

export interface Described extends Description {
  dir: string;
  real: string;
  /** The directory also holds a server or other plugins. */
  isLoose: boolean;
}

/** Reads the plugin descriptions in `dirs` and in the subdirectories of `parents`. Throws PLUGIN-PATH-CLOSED. */
export async function readDescriptions(
  conn: HostConnection,
  dirs: string[],
  parents: string[] = [],
): Promise<Described[]> {
  const words = [...new Set(parents)].map((parent) => `${quoteAll([parent])}/*`);
  const command = `for d in ${quoteAll([...new Set(dirs)])} ${words.join(' ')}; do
case \${d##*/} in (${FILE_SYSTEM_PATTERN}) continue;; esac; [ -d "$d" ] || continue
[ -r "$d" ] && [ -x "$d" ] || { printf 'closed\\t%s\\n' "$d"; continue; }
t=own; for o in "$d/dolphindb" "$d"/*/[Pp]lugin*.txt; do [ ! -f "$o" ] || t=loose; done
for f in "$d"/[Pp]lugin*.txt; do [ -f "$f" ] || continue
[ -r "$f" ] || { printf 'closed\\t%s\\n' "$f"; continue; }
real "$d"; printf '%s\\t%s\\t%s\\t%s\\n' $t "$d" "$r" "$(grep -a -m1 '^[^#]*,' "$f")"; done; done`;
  const all = (await rowsOf(conn, command)).flatMap(([type, dir = '', real = '', ...line]) => {
    if (type === 'closed') throw closedPath(conn.address, dir);
    const description = parseDescription(line.join(' '));
    return description ? [{ ...description, dir, real, isLoose: type === 'loose' }] : [];
  });
  return all.map((each) => ({
    ...each,
    isLoose: each.isLoose || all.some((other) => other.dir === each.dir && !isSamePlugin(each, other)),
  }));
}

/** Returns the text of a script on a host. Never show or store it, because it may hold passwords. */
export async function readScript(conn: HostConnection, path: string): Promise<string | undefined> {
  const bytes = await conn.readFile(path, { timeoutMs: READING.timeoutMs, maxBytes: 8 * 2 ** 20 });
  return bytes ? decodeText(bytes, `${conn.address}:${path}`).text : undefined;
}

/** Returns the plugins that a script on a host loads. */
export async function readLoads(conn: HostConnection, path: string): Promise<PluginLoad[]> {
  return loadsIn((await readScript(conn, path)) ?? '');
}
