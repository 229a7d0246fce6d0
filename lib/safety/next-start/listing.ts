// Lists directories on a host at a bounded cost, however large they are.

import type { Contents, DataDirectory, SeenFile } from '@/lib/cluster/records/node-data';
import { filesIn } from '@/lib/cluster/storage/directories';
import { OF_FILE_SYSTEM } from '@/lib/core/commands/contents';
import { quote, quoteAll, shell } from '@/lib/core/commands/quote';
import { errorPattern } from '@/lib/core/errors/system-errors';
import { identityCommand, parseIdentity } from './identity';

const LISTED = 200;
const SAMPLED = 16;

/** Returns what a directory holds now, or undefined if it does not exist. */
export type Listing = (dir: DataDirectory) => Contents | undefined;

const keyOf = (dir: DataDirectory): string => [filesIn(dir), ...(dir.only ?? [])].join('\n');
const distinct = (dirs: DataDirectory[]): DataDirectory[] => [
  ...new Map(dirs.map((dir) => [keyOf(dir), dir])).values(),
];

function findFiles(dir: DataDirectory, tag: string): string {
  const names = dir.only?.map((name) => shell`-name ${name}`).join(' -o ');
  const limit = names
    ? `-maxdepth 1 '(' ${names} ')'`
    : shell`${OF_FILE_SYSTEM} -prune -o -name '.deck-*' -prune -o`;
  return `find -L ${quote(filesIn(dir))} ${limit} -type f -printf '${tag}\\t%s\\t%T@\\t%P\\n'`;
}

/** Files come and go while a node runs, a list is cut short on purpose, and a link to a parent hides nothing. */
const HARMLESS = `${errorPattern('missing', 'not-directory', 'broken-pipe')}|write error|EOF on|loop detected`;

/** Turns a command's error messages into rows, so that "cannot be read" differs from "is not there". */
const withErrors = (command: string): string =>
  `{ errors=$({\n${command}\n} 2>&1 >&3); } 3>&1\nprintf '%s\\n' "$errors" | awk 'NF && !/${HARMLESS}/ && n++ < 50 {print "UNREAD\\t" $0}'`;

export const errorsIn = (rows: string[][]): string[] =>
  rows.flatMap(([tag, ...rest]) => (tag === 'UNREAD' ? rest.join(' ') : []));

/** Returns why a directory could not be listed. Programs escape unusual characters, so a path counts up to the first. */
export function errorsAbout(dir: DataDirectory, rows: string[][]): string[] {
  const [plain = ''] = filesIn(dir).split(/[^\w ./@+-]/);
  return errorsIn(rows).filter((line) => line.includes(plain));
}

/** Returns the command that lists these directories. In large ones it also looks for the files that Deck saw before. */
export function listingCommand(all: DataDirectory[]): string {
  const dirs = distinct(all);
  if (dirs.length === 0) return '';
  const lists = dirs.map((dir, at) => {
    const alike = all.filter(({ parameter, contents }) => parameter === dir.parameter && contents);
    const here = alike.filter(({ path }) => path === dir.path);
    const names = (here.length > 0 ? here : alike).flatMap(
      ({ contents }) => contents?.files.map(([name]) => name) ?? [],
    );
    const list = `${findFiles(dir, `E${at}`)} | awk '{print} NR == ${LISTED} {exit 1}'`;
    const sample = `(cd ${quote(filesIn(dir))} && stat -L --printf 'E${at}\\t%s\\t%.3Y\\t%n\\n' -- ${quoteAll(names)})`;
    return `[ ! -d ${quote(filesIn(dir))} ] || ${list}${names.length > 0 ? ` || ${sample}` : ''}`;
  });
  return withErrors([identityCommand(dirs.map(filesIn)), ...lists].join('\n'));
}

/** Reads the rows that `listingCommand` printed for the same directories. */
export function parseListing(all: DataDirectory[], rows: string[][]): Listing {
  const found = new Map<string, Contents>();
  for (const [at, dir] of distinct(all).entries()) {
    const identity = parseIdentity(filesIn(dir), rows);
    if (!identity) continue;
    const own = rows.filter((row) => row[0] === `E${at}`);
    const files = own
      .filter((row) => row.length === 4 && !row[3]?.includes('\uFFFD'))
      .map(
        ([, size, modified, name = '']): SeenFile => [
          name,
          Number(size),
          Number.parseInt(modified ?? '', 10),
        ],
      );
    const unique = [...new Map(files.map((file) => [file[0], file])).values()];
    found.set(keyOf(dir), { ...identity, files: unique, ...(own.length >= LISTED && { partial: true }) });
  }
  return (dir) => found.get(keyOf(dir));
}

/** Keeps the newest files, which a stale copy lacks, and some from all over the directory. */
export function sampleOf(contents: Contents): Contents {
  const files = contents.files.toSorted((a, b) => b[2] - a[2] || (a[0] < b[0] ? -1 : 1));
  const half = SAMPLED / 2;
  const every = Math.ceil((files.length - half) / half);
  return { ...contents, files: files.filter((_, at) => at < half || (at - half) % every === 0) };
}

const LACKS = `$1 == "C" {size[$4] = $2; time[$4] = int($3); next}
!($4 in size) || size[$4] + 0 < $2 + 0 || time[$4] < int($3) {print $4; exit}`;

/** Returns a command that prints files which a copy lacks, or has with older or other content. It lists both directories whole. */
export function differenceCommand(original: DataDirectory, copy: DataDirectory): string {
  const compare = ([name, size]: SeenFile): string =>
    shell`cmp -n ${Math.min(size, 2 ** 20)} -- ${`${filesIn(original)}/${name}`} ${`${filesIn(copy)}/${name}`} >/dev/null; [ $? != 1 ] || printf '%s\\n' ${name}`;
  return withErrors(
    [
      `{ ${findFiles(copy, 'C')}; ${findFiles(original, 'O')}; } | awk -F '\t' '${LACKS}'`,
      ...(original.contents?.files ?? []).map(compare),
    ].join('\n'),
  );
}
