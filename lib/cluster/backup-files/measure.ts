// Finds out in one walk how large a part is, and what would fail its copy. It reads no file's content.
import { failingOnFindErrors } from '@/lib/core/commands/find-errors';
import { isHidden } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import { askHostOnce } from './ask-host-once';
import { chosen, type Part } from './commands';
import { type Remote, rowsOf } from './list-links';
import type { LinkedItem } from './manifest';

type Measured = Part & Pick<LinkedItem, 'linkOf'>;

/** Each path is the first of its kind. */
export interface Measure {
  /** Each file is rounded up to whole blocks. */
  bytes: number;
  /** `parseEntries` would reject it. */
  odd?: string;
  /** Its name is not UTF-8, so `parseEntries` would garble it. */
  misnamed?: string;
  unreadable?: string;
}

/** A file that a running node has just renamed or deleted is not readable either. */
const FIRST_REMAINING = `for f; do if [ -e "$f" ] && [ ! -r "$f" ] || ${isHidden('"$f"')}; then printf 'unreadable %s\\000' "\${f#.}"; break; fi; done`;

const MULTIBYTE = String.raw`[\302-\337][\200-\277]|[\340-\357][\200-\277][\200-\277]|[\360-\364][\200-\277][\200-\277][\200-\277]`;

const SUMMARY = String.raw`$1 == "part" {bytes[++at] = 0; next}
$1 == "size" {bytes[at] += int(($2 + 4095) / 4096) * 4096; next}
$1 == "misnamed" {n = $0; gsub(/${MULTIBYTE}/, "", n); if (n !~ /[\200-\377]/) next}
!seen[at, $1]++ {print at "\t" $1 "\t" substr($0, length($1) + 2)}
END {for (i = 1; i <= at; i++) printf "%d\tbytes\t%.0f\n", i, bytes[i]}`;

function walk(part: Measured): string {
  const path = quote(part.path);
  // A node may remove its own sockets and pipes when it stops, so those count only in the target of a link.
  const special = part.linkOf ? ' -o ! -type f ! -type d ! -type l' : '';
  const tests = [
    String.raw`-type f -printf 'size %s\0'`,
    String.raw`\( -name "$odd"${special} \) -printf 'odd /%P\0'`,
    String.raw`-printf 'misnamed /%P\0'`,
    '! -type l ! -readable -exec /bin/sh -c "$first" sh {} +',
  ];
  return [
    `printf 'part\\000'; if [ -r ${path} ] && [ -x ${path} ]; then`,
    `(cd ${path} && exec ${chosen(part)} \\( ${tests.join(' , ')} \\))`,
    `elif [ -e ${path} ] || ${isHidden(path)}; then printf 'unreadable\\000'; fi`,
  ].join('\n');
}

/** Returns the command that measures these parts. Each is walked by itself, so one may lie inside another. */
export const measureCommand = (parts: readonly Measured[]): string =>
  [
    `odd=${quote('*[\\\\\t\n\r]*')} first=${quote(FIRST_REMAINING)}`,
    failingOnFindErrors(
      `{\n${parts.map(walk).join('\n')}\n} | tr '\\n\\000' '\\001\\n' | awk ${quote(SUMMARY)}`,
    ),
  ].join('\n');

/** Measures each part. One that does not exist is empty. Throws SSH errors, also for a fault of the disk. */
export const measureParts = (remote: Remote, parts: readonly Measured[]): Promise<Measure[]> =>
  askHostOnce(remote.conn, parts, walk, async (some) => {
    const rows = await rowsOf(remote, [measureCommand(some)], 'measure the files');
    return some.map(({ path }, at) => {
      const own = rows.filter(([number]) => number === String(at + 1));
      const facts = own.map(([, kind, ...rest]) => [
        kind,
        kind === 'bytes' ? Number(rest[0]) : path + rest.join('\t').replaceAll('\x01', '\n'),
      ]);
      return { bytes: 0, ...Object.fromEntries(facts) };
    });
  });

export const totalBytes = (measures: readonly Measure[]): number =>
  measures.reduce((sum, { bytes }) => sum + bytes, 0);
