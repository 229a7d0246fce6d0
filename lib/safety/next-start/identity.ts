// Tells whether two sightings are of the same directory. Fresh XFS disks number their inodes alike, and a replacement
// disk can inherit the device number, so those two prove nothing.

import type { Contents, Marks } from '@/lib/cluster/records/node-data';
import { shell } from '@/lib/core/commands/quote';

/** One `findmnt` answers for all directories of a device, unless it was asked about a path in a container, which it misreads. */
const MARKS = `set --; seen=; tab='\t'
while IFS= read -r row; do printf '%s\\n' "$row"
  row=\${row#*"$tab"*"$tab"*"$tab"}; device=\${row%%"$tab"*} d=\${row#*"$tab"}; set -- "$@" "$d/."
  case "$seen " in (*" $device "*) continue ;; esac
  case $d in (/proc/*) ;; (*) seen="$seen $device" ;; esac
  findmnt -rno MAJ:MIN,UUID -T "$d" | sed 's/^/MOUNT\\t/'
done
[ $# = 0 ] || lsattr -vd "$@" | sed 's/^/MARK\\t/'`;

/** Returns a command that prints what the host can tell about these directories. Only `stat` has to work. */
export const identityCommand = (paths: string[]): string =>
  `${shell`stat -L --printf 'DIR\\t%i\\t%.9W\\t%d\\t%n\\n' -- ${paths}`} | {\n${MARKS}\n} 2>/dev/null`;

/** Returns a device number as `major:minor`. */
function deviceName(device: string): string {
  const number = Number(device);
  return `${(number >>> 8) & 0xfff}:${(number & 0xff) | ((number >>> 12) & 0xfff00)}`;
}

/** Reads the rows of `identityCommand`. Undefined if the directory does not exist. */
export function parseIdentity(path: string, rows: string[][]): Pick<Contents, 'id' | 'marks'> | undefined {
  const [, inode, time = '', device = ''] = rows.find((row) => row[0] === 'DIR' && row[4] === path) ?? [];
  if (!inode) return undefined;
  const rowsOf = (kind: string): string[] => rows.flatMap(([tag, text = '']) => (tag === kind ? text : []));
  const attributes = rowsOf('MARK').find((text) => text.replace(/^\s*\d+ +\S+ /, '') === `${path}/.`) ?? '';
  const born = Number.parseInt(time, 10) > 0 ? time : undefined;
  // Some versions of lsattr extend the sign. The root of a file system has generation 0.
  const generation = Number(BigInt.asUintN(32, BigInt(/^\s*(\d+) /.exec(attributes)?.[1] ?? 0)));
  // findmnt also lists covered mounts.
  const [, uuid] =
    rowsOf('MOUNT')
      .map((mount) => mount.split(' '))
      .find(([name]) => name === deviceName(device)) ?? [];
  return {
    id: `${inode} ${born ?? device}`,
    marks: { device, ...(born && { born }), ...(generation > 0 && { generation }), ...(uuid && { uuid }) },
  };
}

/** Earlier versions stored only the id, which does not say whether it ends in a time or a device number. */
function marksOf({ id, marks }: Contents, other: Contents): Marks {
  if (marks) return marks;
  const [, value = ''] = id.split(' ');
  const isTime = value !== other.marks?.device && Number.parseInt(value, 10) >= 1e9;
  return isTime ? { born: value } : { device: value };
}

/** uutils' stat prints whole seconds, in which a node creates the directories on all its disks. */
const fractionOf = ({ born = '' }: Marks): number | undefined => Number(born.split(/[.,]/)[1]) || undefined;
const secondsOf = ({ born = '' }: Marks): number | undefined => Number.parseInt(born, 10) || undefined;

/**
 * `likely`: all that the host reports is the same, but another disk could report it too. `unknown`: the same, except
 * for the device number, which a reboot can change.
 */
type Likeness = 'proven' | 'likely' | 'unknown' | 'other';

export function likenessOf(a: Contents, b: Contents): Likeness {
  const first = marksOf(a, b);
  const second = marksOf(b, a);
  // Programs come and go, so a mark counts only if both sightings have it.
  const agrees = (read: (marks: Marks) => unknown): boolean | undefined =>
    read(first) === undefined || read(second) === undefined ? undefined : read(first) === read(second);
  const generation = agrees((marks) => marks.generation);
  const uuid = agrees((marks) => marks.uuid);
  const seconds = agrees(secondsOf);
  const fraction = agrees(fractionOf);
  const inode = a.id.split(' ')[0] === b.id.split(' ')[0];
  if ([inode, generation, uuid, seconds, fraction].includes(false)) return 'other';
  if (generation || fraction || (seconds && uuid)) return 'proven';
  return uuid || (agrees((marks) => marks.device) ?? seconds) ? 'likely' : 'unknown';
}

/** True if nothing tells the two apart. */
export const isSameDirectory = (a: Contents | undefined, b: Contents | undefined): boolean =>
  a !== undefined && b !== undefined && ['proven', 'likely'].includes(likenessOf(a, b));
