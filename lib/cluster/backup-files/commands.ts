import { EVICT_FILES, flush } from '@/lib/core/commands/flush';
import { isHidden, requireVisible } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { BackupEntry, BackupItem, LinkedItem } from './manifest';
import { parentsOf } from './owned';

export type Part = Pick<BackupItem, 'path' | 'only' | 'loose' | 'except' | 'owned'>;

/** Running nodes rotate their logs, so a file that vanishes during the listing is not an error. */
const FIND = 'find . -ignore_readdir_race -mindepth 1';

function anyPath(paths: readonly string[]): string {
  const literal = (path: string) => path.replaceAll(/[*?[\]\\]/g, '\\$&').replace(/\/\\\*$/, '/*');
  return `\\( -false${paths.map((path) => ` -o -path ${quote(`./${literal(path)}`)}`).join('')} \\)`;
}

/** No package has these names, and a server creates them when it starts. */
const TRACES = ['CHUNKS', 'CHUNK_METADATA', 'dfsMeta', 'sysmgmt', 'dolphindb.log', 'single.nohup'];

/** Returns a command that prints where servers have left files in a part, and `find: …` for what it could not search. */
export function serverTraces({ path, except = [] }: Part): string {
  const names = TRACES.map((name) => `-name ${name}`).join(' -o ');
  const dir = quote(path);
  const search = `${FIND} -maxdepth 4 ${anyPath([...except, 'lost+found'])} -prune -o \\( ${names} \\) -prune -printf '%P\\n'`;
  return `if ${isHidden(quote(`${path}/.`))}; then printf 'find: %s\\n' "$_why"; elif [ -d ${dir} ]; then ( cd ${dir} && ${search} ) 2>&1 || printf 'find: cannot search all of %s\\n' ${dir}; fi`;
}

/** Files beside the metadata that are not metadata. A manifest's `loose` parts depend on this list. */
const NOT_METADATA =
  `.* *.log *.log.* *.nohup *.out *.pid core core.* IOTRAN_TYPE *.dos *.dom *.sh *.py *.cfg *.nodes *.lic
  *.key *.crt *.txt *.md *.csv *.zip *.gz *.tar *.bak *.pem *.so *.json *.xml *.yaml *.ini *.conf`.split(
    /\s+/,
  );

/** Returns the start of a `find` command that selects a part's entries. It must run in the part's directory. */
export function chosen({ only, loose, except, owned }: Omit<Part, 'path'>, shallow = false): string {
  // The directories on the way are entered, but are not entries: they also hold the files of others.
  if (owned) return `${FIND} ${anyPath(parentsOf(owned))} -o ! ${anyPath(owned)} -prune -o`;
  if (only) {
    const names = only.map((pattern) => `-name ${quote(pattern)}`).join(' -o ');
    const unknown = NOT_METADATA.map((name) => `! -name ${quote(name)}`).join(' ');
    // The name of a node's own log may start in the same way, but has an underscore after the alias.
    const telling = `\\( -iname 'dfs*' -o -iname 'edit*' -o -iname 'meta*' \\) ! -name '*_*' ! -name '*.dos'`;
    const others = loose ? ` -o -type f \\( ${unknown} -o ${telling} \\)` : '';
    return `${FIND} -maxdepth 1 \\( ${names}${others} \\)`;
  }
  const left = (except ?? []).map((name) => `-path ${quote(`./${name}`)}`).join(' -o ');
  return `${FIND}${shallow ? ' -maxdepth 1' : ''}${left === '' ? '' : ` \\( ${left} \\) -prune -o`}`;
}

/**
 * Returns a command that prints `none`, or one tab-separated line per entry followed by the SHA-256 of every file.
 * `parseEntries` parses the output. With `uncached`, flushed files are read from the disk.
 */
export function listEntries(part: Part, { uncached = false } = {}): string {
  const find = chosen(part);
  return [
    requireVisible(quote(part.path)),
    `[ -d ${quote(part.path)} ] || { echo none; exit 0; }`,
    `cd ${quote(part.path)} || exit 72`,
    `${find} -printf '%y\\t%m\\t%s\\t%P\\t%l\\n' || exit 74`,
    ...(uncached ? [`${find} -type f -size +0 -readable -exec ${EVICT_FILES} {} + || exit 74`] : []),
    // A file that vanishes here or cannot be read has no hash, which the comparison detects.
    `${find} -type f -print0 | xargs -0 -r sha256sum -b -- 2>/dev/null; true`,
  ].join('\n');
}

const TYPES: Record<string, BackupEntry['type']> = { f: 'file', d: 'directory', l: 'link' };
const HASH = /^([0-9a-f]{64}) [ *]\.\/(.*)$/;

/**
 * Parses the output of `listEntries`, sorted by path. Returns undefined if the directory does not exist. Throws
 * BACKUP-ODD-FILE for sockets and other files that a backup cannot hold, and for names with line breaks, tabs or
 * backslashes.
 */
export function parseEntries(text: string): BackupEntry[] | undefined {
  if (text.trim() === 'none') return undefined;
  const entries = new Map<string, BackupEntry>();
  for (const line of text.split('\n')) {
    if (line === '') continue;
    const hash = HASH.exec(line);
    // A hash without an entry belongs to a file created after the listing. If it still exists, it is detected in
    // the copy.
    if (hash && !hash[2]?.includes('\t')) {
      const known = entries.get(hash[2] ?? '');
      if (known) known.sha256 = hash[1];
      continue;
    }
    const [letter = '', mode = '', size = '', path = '', target = ''] = line.split('\t');
    const type = TYPES[letter];
    // sha256sum escapes names that contain a backslash, so such a file would get no hash.
    if (!type || path === '' || path.includes('\\') || !/^\d+$/.test(size)) throw oddFile(line);
    const bytes = type === 'file' ? Number(size) : 0;
    entries.set(path, { path, type, mode, size: bytes, ...(type === 'link' && { target }) });
  }
  return [...entries.values()].sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** The error for an entry that a backup cannot hold. */
export function oddFile(line: string): AppError {
  return new AppError('BACKUP-ODD-FILE', {
    en: 'The directory contains something that cannot be backed up: a socket, a device, or a file with a line break, tab or backslash in its name.',
    zh: '目录中有无法备份的内容：套接字、设备文件，或名称中带换行符、回车符、制表符或反斜杠的文件。',
    seen: line.slice(0, 300),
  });
}

/** The length and hash of a file's first bytes. */
export interface Beginning {
  bytes: number;
  sha256: string;
}

/**
 * Returns a command that hashes the first `bytes` of each file in a directory, or its current content if `bytes` is
 * absent. `parseBeginnings` parses the output.
 */
export function hashBeginnings(dir: string, files: readonly { path: string; bytes?: number }[]): string {
  return [
    'exec 2>/dev/null',
    `cd ${quote(dir)} || exit 0`,
    ...files.map(({ path, bytes }, at) => {
      const file = quote(`./${path}`);
      return `n=${bytes ?? `$(stat -c %s ${file})`}; echo "${at} $n $(head -c "$n" ${file} | sha256sum)"`;
    }),
    'true',
  ].join('\n');
}

/** Parses the output of `hashBeginnings`, by path. Missing files are omitted. */
export function parseBeginnings(text: string, files: readonly { path: string }[]): Map<string, Beginning> {
  const found = new Map<string, Beginning>();
  for (const line of text.split('\n')) {
    const [, at, bytes, sha256] = /^(\d+) (\d+) ([0-9a-f]{64})\b/.exec(line) ?? [];
    const path = files[Number(at)]?.path;
    if (path !== undefined && sha256) found.set(path, { bytes: Number(bytes), sha256 });
  }
  return found;
}

/** Returns a command that prints the directory, or its nearest existing parent, if the user cannot write there. `path` is a shell word, and links in it are resolved. */
export function closedDirectory(path: string): string {
  return `d=$(readlink -m -- ${path}); while [ ! -e "$d" ]; do d=$(dirname -- "$d"); done; [ -w "$d" ] && [ -x "$d" ] || printf '%s' "$d"`;
}

/** Returns a command that recreates a part's directory. If it was a link, both the link and its target are recreated. */
export function recreateDirectory({ path, rootLink }: Pick<LinkedItem, 'path' | 'rootLink'>): string {
  const dir = quote(path);
  const link = `[ -e ${dir} ] || [ -L ${dir} ] || { mkdir -p "$(dirname ${dir})" && ln -s -- ${quote(rootLink ?? '')} ${dir}; }`;
  return [...(rootLink ? [link] : []), `mkdir -p "$(readlink -m ${dir})"`].join('\n');
}

/** Returns a command whose output is the same for two parts with the same entries, and differs if either cannot be read. `from` is a shell word. */
export function fingerprint(part: Omit<Part, 'path'>, from: string): string {
  const find = chosen(part);
  const failed = `printf 'unread %s\\n' ${from}`;
  return `( cd ${from} && ${find} -printf '%y %m %P %l\\n' && ${find} -type f -exec sha256sum {} + || [ ! -e ${from} ] || ${failed} ) 2>/dev/null | { LC_ALL=C sort || ${failed}; } | sha256sum`;
}

/** Returns the command that copies a part with modes, times and links into an empty directory. */
export function copyPart(part: Part, to: string): string {
  return copyWords(part, quote(part.path), quote(to));
}

/** Returns a command that lists the part like `listEntries`, then immediately copies it into a fresh directory. */
export function listAndCopyPart(part: Part, to: string): string {
  return [
    `rm -rf ${quote(to)}`,
    `(\n${listEntries(part)}\n) || exit`,
    `[ -d ${quote(part.path)} ] || exit 0`,
    copyPart(part, to),
  ].join('\n');
}

/** Like `copyPart`, but `from` and `to` are shell words and are inserted unquoted. */
export function copyWords(part: Omit<Part, 'path'>, from: string, to: string): string {
  return [
    'set -e',
    `mkdir -p ${to}`,
    `cd ${from}`,
    `${chosen(part)} -print0 | tar --null --no-recursion -T - -cf - | tar -C ${to} -xpf -`,
    flush(to),
  ].join('\n');
}

/**
 * Returns a command that creates a directory with the first unused name (`request`, `request.2`, and so on) and
 * prints it.
 */
export function freeName(request: string): string {
  return `_n=${quote(request)}; _i=2; while [ -e "$_n" ]; do _n=${quote(request)}.$_i; _i=$((_i+1)); done; mkdir -p "$_n" && printf '%s' "$_n"`;
}

/** Returns a command that moves a part's entries, one by one, into an empty directory. */
export function moveEntries(part: Part, to: string): string {
  return moveEntriesTo(part, quote(to));
}

/** Returns the `find` action that moves each match to the same path below `to`, a shell word. */
const moveBelow = (to: string): string =>
  `-prune -exec sh -c 'for f; do mkdir -p "$0/\${f%/*}" && mv -n -T -- "$f" "$0/$f" || exit 1; done' ${to} {} +`;

/** Like `moveEntries`, but `to` is a shell word. */
export function moveEntriesTo(part: Part, to: string): string {
  return [
    requireVisible(quote(part.path)),
    `[ -d ${quote(part.path)} ] || exit 0`,
    `cd ${quote(part.path)} || exit 72`,
    part.owned ? `${chosen(part)} ${moveBelow(to)}` : `${chosen(part, true)} -exec mv -t ${to} -- {} +`,
  ].join('\n');
}

/** Returns the command that moves all entries of a directory into another one that has none of these names. */
export function moveInto(from: string, to: string, owned?: string[]): string {
  return [
    'set -e',
    `mkdir -p ${quote(to)}`,
    `cd ${quote(from)}`,
    owned
      ? `${chosen({ owned })} ${moveBelow(quote(to))}\nfind . -mindepth 1 -type d -empty -delete`
      : `find . -mindepth 1 -maxdepth 1 -exec mv -n -t ${quote(to)} -- {} +`,
    flush(quote(to)),
    `rmdir ${quote(from)}`,
  ].join('\n');
}
