import { listInstallContents } from './contents';
import { fileSystemType, freeInodes, freeKilobytes, mountPoint, parseFreeBytes } from './disk-space';
import { unmountedAbove } from './mount-table';
import { quote } from './quote';

/** What is in the way of a directory, whoever owns it: a file or broken link, a closed parent, or the mount. */
interface Obstacle {
  kind: 'file' | 'closed' | 'read-only' | 'unmounted';
  path: string;
}

export interface DirectoryState {
  path: string;
  exists: boolean;
  /** The path exists but is not a directory. */
  other: boolean;
  /** The first few names in it. */
  entries: string[];
  writable: boolean;
  /** The path with all symbolic links resolved. */
  realPath: string;
  /** The directory itself if it exists, otherwise its nearest existing ancestor. */
  nearest: string;
  /** The user may create the directory or write to it. */
  nearestWritable: boolean;
  freeBytes: number | null;
  /** Null also where there is no fixed number, as on btrfs. */
  freeInodes: number | null;
  fsType: string | null;
  /** The file system is mounted noexec. */
  noexec?: boolean;
  /** The cluster id in Deck's marker in the directory. */
  cluster?: string;
  obstacle?: Obstacle;
}

/** Returns the command that prints one `dir` line (tab separated, read by `parseDirectories`) for each path. */
export function describeDirectories(paths: string[]): string {
  return [
    'deck_dir() {',
    '_o=; _n=$1; while [ ! -d "$_n" ] && [ "$_n" != / ] && [ "$_n" != . ]; do',
    '[ ! -e "$_n" ] && [ ! -L "$_n" ] || _o=file:$_n; _n=$(dirname -- "$_n"); done',
    '_e=no; [ -e "$1" ] && _e=other _o=; [ -d "$1" ] && _e=dir',
    '_w=no; [ -w "$1" ] && _w=yes; _nw=no; [ -w "$_n" ] && [ -z "$_o" ] && _nw=yes',
    '[ -x "$_n" ] || { _w=no _nw=no; [ $_e = dir ] || _o=closed:$_n; }',
    `{ _f=$(${freeKilobytes('"$_n"')}); _i=$(${freeInodes('"$_n"')})`,
    `_t=$(${fileSystemType('"$_n"')}); _m=$(${mountPoint('"$_n"')})`,
    `_x=$(awk -v m="$_m" '{gsub(/\\\\040/, " ", $2)} $2==m{o=$4} END{print o}' /proc/mounts); } 2>/dev/null`,
    'case ,$_x, in *,ro,*) _o=read-only:$_m;; esac',
    'case ,$_x, in *,noexec,*) _x=noexec;; *) _x="exec";; esac',
    `_l=$(${listInstallContents('"$1"/')} 2>/dev/null | head -n 8 | tr '\\t\\n' ' /')`,
    // A directory that is already in use stays usable.
    `_u=$( ${unmountedAbove('"$1"')} 2>/dev/null | head -n 1)`,
    '[ -z "$_u" ] || [ -n "$_l" ] || [ $_e = other ] || _o=unmounted:$_u _w=no _nw=no',
    `_c=$(tr -d ' \\t\\n' 2>/dev/null < "$1/.deck.json" | sed -n 's/.*"cluster":{"id":"\\([A-Za-z0-9_-]*\\)".*/\\1/p')`,
    'printf \'dir\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\n\' "$1" "$_e" "$_w" "$(readlink -f -- "$1" 2>/dev/null || echo "$1")" "$_n" "$_nw" "$_f" "$_i" "$_t" "$_x" "$_l" "$_c" "$_o"',
    '}',
    ...paths.map((path) => `deck_dir ${quote(path)}`),
  ].join('\n');
}

/** Parses the output of `describeDirectories`, skipping other lines. */
export function parseDirectories(text: string): DirectoryState[] {
  return text.split('\n').flatMap((line) => {
    const [
      word,
      path,
      kind,
      writable,
      realPath,
      nearest,
      nearestWritable,
      free,
      inodes,
      fsType,
      exec,
      entries,
      cluster,
      obstacle = '',
    ] = line.split('\t');
    if (word !== 'dir' || !path || kind === undefined) return [];
    const [, cause, at] = /^(file|closed|read-only|unmounted):(.+)/.exec(obstacle) ?? [];
    return [
      {
        path,
        exists: kind === 'dir',
        other: kind === 'other',
        entries: (entries ?? '').split('/').filter(Boolean),
        writable: writable === 'yes',
        realPath: realPath || path,
        nearest: nearest || '/',
        nearestWritable: nearestWritable === 'yes',
        freeBytes: parseFreeBytes(free) ?? null,
        freeInodes: /^\d+$/.test(inodes ?? '') ? Number(inodes) : null,
        fsType: fsType || null,
        noexec: exec === 'noexec',
        ...(cluster && { cluster }),
        ...(at && { obstacle: { kind: cause as Obstacle['kind'], path: at } }),
      },
    ];
  });
}

/** Sets `d` to a path, given as a shell word, or else to its nearest parent that exists. Links are followed. */
export const nearestExisting = (word: string, kind: 'entry' | 'directory' = 'entry'): string =>
  `d=${word}; while [ ! ${kind === 'directory' ? '-d' : '-e'} "$d" ]; do d=$(dirname "$d"); done`;

/** Defines `real PATH`, which sets `r` to the path with every link resolved. A plain path without links costs no process. */
export const REAL_PATH = `real() { r=$1 _p=$1
case $1/ in (*/./* | */../* | *//* | [!/]*) ;; (*) while [ -n "$_p" ] && [ ! -L "$_p" ]; do _p=\${_p%/*}; done ;; esac
[ -z "$_p" ] || r=$(readlink -m -- "$1"); }`;

/** Most systems delete the files in these directories, at boot or by age. */
export const isTemporary = (path: string): boolean => /^(\/var)?\/tmp(\/|$)/.test(path);
