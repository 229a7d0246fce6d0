// Finds where the kernel puts core files, and lists them: https://man7.org/linux/man-pages/man5/core.5.html

import { posix } from 'node:path';
import { shell } from '@/lib/core/commands/quote';
import { errorEnding, errorPattern } from '@/lib/core/errors/system-errors';

const NEW_MINUTES = 7 * 24 * 60;
const MAX_FILES = 200;
/** Files in a subdirectory of this name have been dealt with. */
export const HANDLED = 'analysed';

const COLLECTORS = [
  { program: 'systemd-coredump', path: '/var/lib/systemd/coredump', glob: 'core.*dolphindb*', depth: 1 },
  { program: 'apport', path: '/var/lib/apport/coredump', glob: 'core.*dolphindb*', depth: 1 },
  { program: 'abrt', path: '/var/spool/abrt', glob: 'coredump', depth: 2 },
];

export interface CoreDirectory {
  path: string;
  glob: string;
  depth: number;
  /** Other programs' core files go there too. */
  shared: boolean;
}

/** Returns undefined if an unknown program collects the files. `root` is a container's root as the host sees it. */
export function coreDirectory(pattern: string, cwd: string, root = ''): CoreDirectory | undefined {
  if (/^[|@]/.test(pattern)) {
    const collector = COLLECTORS.find(({ program }) => pattern.includes(program));
    return collector && { ...collector, shared: true };
  }
  const parts = (pattern || 'core').split('/');
  const varying = parts.splice(parts.findIndex((part) => part.includes('%')));
  const shared = pattern.startsWith('/');
  return {
    path: root + posix.join(shared ? '/' : cwd, ...parts),
    glob: `${varying.at(-1)?.replace(/%./g, '*')}*`,
    depth: varying.length,
    shared,
  };
}

/** A core file is an ELF file of type 4, and has the command line near its start. Names come last, and end with NUL. */
const DESCRIBE = `for f; do
type=$(od -An -tx1 -N18 "$f" | tr -d ' \\n'); own=1
if [ -r "$f" ]; then head -c 65536 "$f" | grep -aq dolphindb || own=0; fi
stat --printf "FILE x$type $own %Y %s %n\\\\0" "$f"
done`;

export function directoryCommand({ path, glob, depth }: CoreDirectory): string {
  return [
    shell`d=${path}`,
    `stat -L --printf 'OWNER %u %g %a\\0' "$d" 2>&1 | sed -r 's/.*${errorEnding('denied')}/DENIED/'; printf '\\0'`,
    `[ ! -d "$d" ] || { [ -r "$d" ] && [ -x "$d" ]; } || printf 'DENIED\\0'`,
    shell`{ { find -H "$d" -maxdepth ${depth} -name lost+found -prune -o -name ${HANDLED} -prune -o -type f -name ${glob} -mmin ${`-${NEW_MINUTES}`} -printf '%T@ %p\\0' |`,
    shell`sort -zrn | sed -zn ${`1,${MAX_FILES}s/^[^ ]* //p`} | xargs -0 sh -c ${DESCRIBE} sh; } 2>&1 >&3 |`,
    // Files may vanish, and an unreadable one is judged by its name.
    `sed -rn '/${errorPattern('missing')}/d; /^od: .*${errorPattern('denied')}/d; s/.*: /FAILED /p' | tail -n 1 | tr '\\n' '\\0'; } 3>&1`,
  ].join('\n');
}

export interface CoreFile {
  path: string;
  bytes: number;
  at: number;
}

export interface ScannedDirectory {
  /** Absent if the directory does not exist. */
  owner?: { uid: number; gid: number; mode: number };
  denied: boolean;
  /** Why the search is incomplete. */
  failure?: string;
  files: CoreFile[];
}

/** For compressed or unreadable files. It excludes names such as `core.dos`. */
const CORE_NAME = /^core(dump)?$|^core[._-].*\d|\.core$/;

export function parseDirectory(output: string, { shared }: CoreDirectory): ScannedDirectory {
  const records = output.split('\0');
  const [, uid, gid, mode] = /^OWNER (\d+) (\d+) (\d+)/.exec(output) ?? [];
  const files = records.flatMap((record) => {
    const [, header = '', own, seconds, bytes, path] =
      /^FILE x(\w*) (\d) (\d+) (\d+) (.+)$/s.exec(record) ?? [];
    if (!path) return [];
    const name = posix.basename(path);
    const isCore = /^7f454c46.{24}0400$/.test(header) || CORE_NAME.test(name);
    const isOwn = !shared || own === '1' || name.includes('dolphindb');
    return isCore && isOwn ? [{ path, bytes: Number(bytes), at: Number(seconds) * 1000 }] : [];
  });
  const failure = records.find((record) => record.startsWith('FAILED '))?.slice('FAILED '.length);
  return {
    ...(failure && { failure }),
    ...(mode && { owner: { uid: Number(uid), gid: Number(gid), mode: Number.parseInt(mode, 8) } }),
    denied: records.some((record) => record.trim() === 'DENIED'),
    files,
  };
}

export const processCommand = (pid: number): string =>
  `grep -hE '^(Uid|Gid|Groups):|^Max (core|open)' /proc/${pid}/status /proc/${pid}/limits`;

export interface ProcessRights {
  uid: number;
  groups: number[];
  mayDump: boolean;
  openFiles: number;
}

/** Returns undefined if the process has exited. */
export function parseProcess(output: string): ProcessRights | undefined {
  const ids = (name: string) =>
    new RegExp(`^${name}:.*`, 'm').exec(output)?.[0].match(/\d+/g)?.map(Number) ?? [];
  const uid = ids('Uid').at(-1);
  if (uid === undefined) return undefined;
  return {
    uid,
    groups: [...ids('Gid'), ...ids('Groups')],
    openFiles: Number(/^Max open files +(\d+)/m.exec(output)?.[1] ?? Number.POSITIVE_INFINITY),
    mayDump: !/^Max core file size +0 /m.test(output),
  };
}

export function mayWrite({ uid, groups }: ProcessRights, { owner }: ScannedDirectory): boolean {
  if (!owner) return false;
  const shift = owner.uid === uid ? 6 : groups.includes(owner.gid) ? 3 : 0;
  return uid === 0 || ((owner.mode >> shift) & 0o3) === 0o3;
}
