// Evidence of users to which no path leads.
import { shell } from '@/lib/core/commands/quote';
import type { DirectoryToCheck, HostScan, Use } from './scan-host';

/** Returns a file of each directory that was written after the directory was set aside. */
export async function laterWrites(scan: HostScan, dirs: string[]): Promise<Use[]> {
  const files = await scan.walk(
    dirs.map((dir) => shell`checked find ${dir} -type f -newermc ${dir} -print0 -quit`),
  );
  return files.map((path) => ({ path, by: 'modified', kind: 'write' }));
}

/** Finds servers' open files by device and inode. After `umount -l`, no table has the mount that they came through. */
export async function openInodes(scan: HostScan, targets: DirectoryToCheck[]): Promise<Use[]> {
  const held = scan.state.servers.flatMap(({ pid, cwd }) =>
    cwd ? [`/proc/${pid}/fd`, `/proc/${pid}/cwd`] : [],
  );
  if (held.length === 0) return [];
  const list = shell`find ${held} -maxdepth 1 -lname '/*' -exec stat -L --printf '%d %i %n\\0' {} +`;
  const open = (await scan.read([`checked ${list}`])).map((each) => each.split(' '));
  const found = await scan.walk(
    targets.flatMap(({ path, device }) => {
      const tests = open
        .flatMap(([on, inode = '']) => (on === device ? ['-o', '-inum', inode] : []))
        .slice(1);
      // A file with another hard link outlives the deletion.
      return tests.length > 0
        ? shell`checked find ${path} -xdev '(' ${tests} ')' '(' -type d -o -links 1 ')' -printf '%D %i %p\\0' -quit`
        : [];
    }),
  );
  return found.flatMap((record): Use[] => {
    const [device, inode, ...words] = record.split(' ');
    const by = open.find((each) => each[0] === device && each[1] === inode)?.[2];
    return by ? [{ path: words.join(' '), by, kind: 'file' }] : [];
  });
}

/** Returns the servers that Deck may not inspect, although their users could keep data in a target. */
export async function hiddenServers(
  scan: HostScan,
  targets: DirectoryToCheck[],
  managed: number[],
): Promise<string[]> {
  const hidden = scan.state.servers.filter(({ cwd, pid }) => !cwd && !managed.includes(pid));
  return scan.read(
    hidden.map(({ pid, user }) =>
      [
        `ids() { awk "/^($1):/"' {for (i = 2; i <= NF; i++) print $i}' /proc/${pid}/status; }`,
        'set -- -false',
        'for id in $(ids Uid); do set -- "$@" -o -uid "$id" -o -perm -002; [ "$id" != 0 ] || set -- -true; done',
        `for id in $(ids 'Gid|Groups'); do set -- "$@" -o -gid "$id" -perm -020; done`,
        shell`checked find ${targets.map(({ path }) => path)} -maxdepth 1 -type d '(' "$@" ')' -exec printf '%s\\0' ${`dolphindb (pid ${pid}, ${user}): Permission denied`} ';' -quit`,
      ].join('\n'),
    ),
  );
}
