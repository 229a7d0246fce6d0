import { quote } from '@/lib/core/commands/quote';
import { isWithin } from '../sessions/identity';

/** A symbolic link and its resolved target, one character per byte. */
export type Link = [path: string, target: string];

/** Returns a command that prints the symbolic links in the paths that a process's arguments and variables name. The values never leave the shell. */
export function linksCommand(pid: number): string {
  return [
    `cat /proc/${pid}/cmdline /proc/${pid}/environ 2>/dev/null | tr '\\0:=,' '\\n\\n\\n\\n' | LC_ALL=C grep -a '^/' | while IFS= read -r p; do`,
    `  while [ -n "$p" ]; do [ ! -L "$p" ] || printf '%s\\n' "$p"; p=\${p%/*}; done`,
    `done | LC_ALL=C sort -u | while IFS= read -r p; do echo "LINK $({ printf '%s\\0' "$p"; readlink -nf "$p"; } | base64 -w0)"; done`,
  ].join('\n');
}

/** Reads the output of `linksCommand`, and keeps the links that lead to or into `dir`, such as `current -> 2.00.11.3`. */
export function parseLinks(output: string, dir: string): Link[] {
  return [...output.matchAll(/^LINK (\S+)$/gm)].flatMap(([, encoded = '']): Link[] => {
    const [path = '', target = ''] = Buffer.from(encoded, 'base64').toString('latin1').split('\0');
    return target.length > 1 && (isWithin(dir, target) || isWithin(target, dir)) ? [[path, target]] : [];
  });
}

/** Returns a script that creates the links that are missing, and prints `UNLINKED n` for each that does not lead to its target afterwards. */
export function relinkScript(links: Link[]): Buffer {
  const lines = links.map(([path, target], at) => {
    const link = quote(path);
    const to = quote(target);
    const create = `{ mkdir -p "$(dirname ${link})" && ln -s ${to} ${link}; } 2>/dev/null`;
    return `[ -e ${link} ] || [ ! -e ${to} ] || ${create}; [ ${link} -ef ${to} ] || echo "UNLINKED ${at}"`;
  });
  return Buffer.from(`${lines.join('\n')}\n`, 'latin1');
}

/** Replaces a directory in an argument, a variable or a list of paths. */
export const replacePath = (text: string, [from, to]: Link): string =>
  text.replace(/[^=:,]+/g, (part) =>
    part === from || part.startsWith(`${from}/`) ? to + part.slice(from.length) : part,
  );
