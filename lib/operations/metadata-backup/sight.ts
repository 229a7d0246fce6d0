// A quick look at metadata backups: are their files there, with the right sizes? Pure.
import { posix } from 'node:path';
import type { BackupLocation, StoredFiles, Trouble } from '@/lib/cluster/backup-files/types';
import { nearestExisting } from '@/lib/core/commands/directories';
import { mountPoint } from '@/lib/core/commands/disk-space';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { unmountedAbove } from '@/lib/core/commands/mount-table';
import { quote, shell } from '@/lib/core/commands/quote';
import { endsWithError } from '@/lib/core/errors/system-errors';

type At = Pick<StoredFiles, 'dir' | 'path' | 'disk'>;
type Expected = Pick<BackupLocation, 'files' | 'sizeBytes' | 'manifestSha256'>;

/** What a restore without Deck needs beside the files. */
export const BY_HAND = ['SHA256SUMS', 'restore.sh'];

/** Returns the directory that a backup shares with others on its disk. */
export const rootOf = ({ dir, path }: At): string =>
  dir.endsWith('-copies') && path.startsWith(`${dir}/`) ? dir : posix.dirname(path);

const nameOf = (at: At): string => `./${posix.relative(rootOf(at), at.path)}`;

/** Turns a line per file into a line per backup, so that the reply stays small. */
const TOTALS = String.raw`NF < 4 {print "error\t" $0; next} {there[$1]}
$2 == "f" && $4 ~ /^files\// {files[$1]++; bytes[$1] += $3}
$2 == "f" && $4 !~ /\// && ($3 > 0 || $4 == "SHA256SUMS") {beside[$1] = beside[$1] "/" $4}
END {for (at in there) printf "at\t%s\t%d\t%.0f\t%s\n", at, files[at], bytes[at], beside[at]; print "end"}`;

/** Returns a read-only command for backups with the same root. Of their files, it reads only the manifests. */
export function sightCommand(all: [At, ...At[]]): string {
  const root = quote(rootOf(all[0]));
  const script = [
    `export LC_ALL=C; ${shell`set -- ${all.map(nameOf)}`}; ${nearestExisting(root)}`,
    String.raw`printf 'disk\t%s\nidle\t%s\n' "$(${mountPoint('"$d"')})" "$( ${unmountedAbove(root)} | head -n 1)"`,
    `cd ${root} || { ${absentTest(root)} && echo end; exit 0; }`,
    'find -H "$@" -maxdepth 1 -name manifest.json -exec sha256sum {} +',
    String.raw`find -H "$@" -printf '%H\t%y\t%s\t%P\n' 2>&1 | awk -F '\t' ${quote(TOTALS)}`,
  ].join('\n');
  // A hung network disk must not hold up other work on the host.
  return shell`timeout -s KILL 10 sh -c ${script} 2>/dev/null; true`;
}

/** Parses the output of `sightCommand`. */
export function parseSight(output: string) {
  const rows = output.split('\n').map((line) => line.split('\t'));
  const tagged = (tag: string): string[][] =>
    rows.flatMap(([first, ...rest]) => (first === tag ? [rest] : []));
  const disk = tagged('disk')[0]?.[0] || undefined;
  const idle = tagged('idle')[0]?.[0];
  const totals = new Map(tagged('at').map(([name, ...rest]) => [name, rest]));
  const errors = tagged('error')
    .flat()
    .filter((line) => !endsWithError(line, 'missing', 'not-directory'));
  const isWhole = tagged('end').length > 0;

  /** Returns why the host cannot tell whether a backup is there. */
  function doubt(at: At): Trouble | undefined {
    if (!isWhole) return { state: 'unreadable', seen: [] };
    const own = errors.filter((line) => line.includes(nameOf(at)));
    if (own.length > 0) return { state: 'unreadable', seen: own.slice(0, 3) };
    // A user who creates the backup's directory says that this disk takes the old one's place.
    if (totals.has(nameOf(at))) return undefined;
    const away = idle || (at.disk !== disk && at.disk);
    return away ? { state: 'unmounted', seen: [`mount: ${away}`] } : undefined;
  }

  function damage(at: At, wanted: Expected): Trouble | undefined {
    const [count = '0', size = '0', beside = ''] = totals.get(nameOf(at)) ?? [];
    const files = Number(count);
    const bytes = Number(size);
    if (files === 0 && beside === '') return { state: 'missing', seen: [] };
    const seen = ['manifest.json', ...BY_HAND]
      .filter((name) => !beside.split('/').includes(name))
      .map((name) => `${name}: missing`);
    const hash = rows.find(([line]) => line?.endsWith(`  ${nameOf(at)}/manifest.json`))?.[0]?.slice(0, 64);
    if (hash && hash !== wanted.manifestSha256) seen.push(`manifest.json: SHA-256 ${hash}`);
    // A stray file is left to a verification, which knows whether it matters.
    if (files > wanted.files ? bytes < wanted.sizeBytes : files < wanted.files || bytes !== wanted.sizeBytes)
      seen.push(`files: ${files} / ${wanted.files}, ${bytes} B / ${wanted.sizeBytes} B`);
    return seen.length > 0 ? { state: 'damaged', seen } : undefined;
  }

  return { disk, doubt, troubleOf: (at: At, wanted: Expected) => doubt(at) ?? damage(at, wanted) };
}
