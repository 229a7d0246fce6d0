import path from 'node:path';
import { errorCases, errorPattern } from '@/lib/core/errors/system-errors';
import { quote } from './quote';

/** A log file's path and, to select one specific file, its identity `device.inode`. */
export interface LogFile {
  path: string;
  identity?: string;
}

export interface ByteRange {
  /** From the end of the file when negative. */
  from: number;
  length: number;
}

const whole = (value: number) => String(Math.trunc(value));

/**
 * An identity comes from the client, and must not select another kind of log, which may need a higher role.
 * Rotation adds only digits and separators to a name, or a suffix.
 */
function refuseOtherLog(file: string): string {
  const letters = path.posix.basename(file).replace(/[\d_.-]/g, '');
  return `case $(printf %s "\${g##*/}" | LC_ALL=C tr -d '0-9_.-') in ${quote(letters)}*) ;; *) echo gone; exit 0;; esac`;
}

/** Finds the file, or its rotated copy with the same identity in the same directory. Prints `missing`, `denied`, `gone`, or `part SIZE IDENTITY PRESENT SECONDS ZONE`, where PRESENT is the identity of the file now at the path. */
function locate({ path: file, identity }: LogFile): string[] {
  const wanted = /^\d+\.\d+$/.test(identity ?? '') ? (identity as string) : '';
  const inode = wanted.split('.')[1] ?? '';
  return [
    `f=${quote(file)}; d=${quote(path.posix.dirname(file))}; w=${quote(wanted || '-')}; g=$f`,
    `c=$(stat -Lc %d.%i -- "$f" 2>/dev/null) || c=-`,
    `[ "$c" != - ] || case $(stat -L -- "$f" 2>&1) in ${errorCases('denied')}) echo denied; exit 0;; ${errorCases('missing', 'not-directory')}) ;; *) stat -L -- "$f" >/dev/null;; esac`,
    wanted
      ? `if [ "$c" != "$w" ]; then g=$([ ! -d "$d" ] || find "$d/" -maxdepth 1 -ignore_readdir_race -type f -inum ${inode} | head -n 1); [ -n "$g" ] || { echo gone; exit 0; }; ${refuseOtherLog(file)}; fi`
      : '',
    '[ -f "$g" ] || { echo missing; exit 0; }',
    '[ -r "$g" ] || { echo denied; exit 0; }',
    's=$(stat -Lc %s -- "$g"); i=$(stat -Lc %d.%i -- "$g")',
    // The last four bytes of a gzip file hold its unpacked size.
    `case $g in *.gz) s=$(tail -c 4 -- "$g" | od -An -tu4 | tr -d ' ');; esac`,
    'from() { case $g in *.gz) gzip -dc -- "$g" | tail -c +$(($1 + 1));; *) tail -c +$(($1 + 1)) -- "$g";; esac; }',
    `echo "part $s $i $c $(date '+%s.%N %z')"`,
  ].filter(Boolean);
}

/**
 * Returns the command that prints the file's identity and size (read by `parseLogParts`), then the ranges in order,
 * in base64. They are compressed if the host has gzip.
 */
export function readLogParts(file: LogFile, ranges: ByteRange[]): string {
  const reads = ranges.flatMap(({ from, length }) => [
    `o=${whole(from)}; [ "$o" -ge 0 ] || o=$((s + o)); [ "$o" -ge 0 ] || o=0`,
    `[ "$s" -le "$o" ] || from "$o" | head -c ${whole(length)}`,
  ]);
  return [...locate(file), ...packed(reads)].join('\n');
}

const packed = (commands: string[]): string[] => [
  'parts() {',
  ...commands,
  'true; }',
  'if command -v gzip >/dev/null 2>&1; then echo gzip; parts | gzip -1 | base64; else echo plain; parts | base64; fi',
];

export interface CandidateOrder {
  from: number;
  to: number;
  /** The number of matches that earlier pages had. */
  skip: number;
  /** A page ends with the match that exceeds this size. */
  bytes: number;
}

/** Puts each entry on one line of at most 16,000 bytes, with vertical tabs between its lines. */
const JOIN_ENTRIES = String.raw`{sub(/\r$/, ""); h = /^[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9][ T][0-9][0-9]:/}
!h && n && n < 500 {n++; if (length(e) < 16000) e = e "\013" $0; next}
{if (NR > 1) print substr(e, 1, 16000); e = $0; n = h}
END {if (NR) print substr(e, 1, 16000)}`;
/** Keeps only as many of the last matches as a page of short lines can need. */
const PAGE = `{a[NR] = $0; delete a[NR - k - int(b / 64) - 1]}
END {for (i = NR - k; (i in a) && t <= b; i--) {t += length(a[i]) + 1; print "|" a[i]}; print (i > 0 ? "more" : "end")}`;

/**
 * Returns the command that searches a range once per expression, so that no expression uses up another's page. It
 * prints each match after `|`, newest first, then `more` or `end`, packed as by `readLogParts`.
 */
export function findCandidates(file: LogFile, expressions: Buffer[], order: CandidateOrder): string {
  const { from, to, skip, bytes } = order;
  const search = [
    `from ${whole(from)}`,
    `head -c ${whole(to - from)}`,
    String.raw`tr -d '\000'`,
    `nice -n 10 awk '${JOIN_ENTRIES}'`,
    'nice -n 10 grep -aiE -e "$(echo "$1" | base64 -d)"',
    `awk -v k=${whole(skip)} -v b=${whole(bytes)} '${PAGE}'`,
  ].join(' | ');
  return [
    'LC_ALL=C; export LC_ALL',
    ...locate(file),
    `search() { ${search}; }`,
    ...packed(expressions.map((each) => `search ${quote(each.toString('base64'))}`)),
  ].join('\n');
}

/** Returns the command that lists a log and its possible rotated files, for `parseLogFiles`. */
export function listLogFiles(file: string): string {
  const { dir, base } = path.posix.parse(file);
  const listed = `for f in *${quote(base)}*; do [ -f "$f" ] && stat -Lc 'file %d.%i %Y %n' -- "$f"; done`;
  return `cd ${quote(dir || '.')} && ls -f >/dev/null && { ${listed}; true; }`;
}

/** DolphinDB puts a date or timestamp before the name. logrotate puts a number or date after it, and may compress the file. */
export function isRotated(name: string, base: string): boolean {
  const at = name.indexOf(base);
  const before = name.slice(0, at);
  const after = name.slice(at + base.length);
  return (
    at >= 0 &&
    name !== base &&
    /^(?:\d[\d_.-]{7,})?$/.test(before) &&
    /^(?:[._-]\d[\d_.-]*)?(?:\.gz)?$/.test(after)
  );
}

/** Returns the identities of a log's rotated files, oldest first, and last that of the log itself. */
export function parseLogFiles(lines: string[], file: string): string[] {
  const base = path.posix.basename(file);
  const files = lines.flatMap((line) => {
    const [, identity, changed, name] = /^file (\d+\.\d+) (\d+) (.+)$/.exec(line) ?? [];
    return identity && name ? [{ identity, changed: Number(changed), name }] : [];
  });
  const current = files.find(({ name }) => name === base);
  if (!current) return [];
  const rotated = files
    .filter(({ name, identity }) => isRotated(name, base) && identity !== current.identity)
    .sort((a, b) => a.changed - b.changed || a.name.localeCompare(b.name));
  return [...rotated, current].map(({ identity }) => identity);
}

export type LogFileState =
  | { state: 'missing' | 'denied' | 'gone' }
  | {
      state: 'found';
      size: number;
      identity: string;
      /** Identity of the file now at the path. */
      present: string;
      /** The host's time in ms since 1970, and its UTC offset in minutes. */
      now: number;
      zoneMinutes: number;
    };

function zoneMinutes(zone: string): number {
  const found = /^([+-])(\d\d)(\d\d)$/.exec(zone);
  if (!found) return 0;
  return (found[1] === '-' ? -1 : 1) * (Number(found[2]) * 60 + Number(found[3]));
}

/** Parses the first line that `readLogParts` and `searchLog` print. Returns undefined for any other line. */
export function parseLogState(line: string): LogFileState | undefined {
  if (line === 'missing' || line === 'denied' || line === 'gone') return { state: line };
  const [word, size, identity, present, now, zone] = line.split(' ');
  if (word !== 'part' || !identity || !present) return undefined;
  return {
    state: 'found',
    size: Number(size),
    identity,
    present,
    now: Math.round(Number.parseFloat(now ?? '') * 1000),
    zoneMinutes: zoneMinutes(zone ?? ''),
  };
}

export interface LogSearchOrder {
  /** Matched literally, byte by byte. '' matches any line. */
  text: string;
  ignoreCase: boolean;
  /** Only lines of these levels. Lines without a timestamp are included too, because they continue an earlier line. */
  levels: readonly string[];
  otherLevels: readonly string[];
  from: number;
  to: number;
  keep: 'newest' | 'oldest';
  limit: number;
}

const STAMP = '[0-9]{4}-[0-9]{2}-[0-9]{2}[ T][0-9:.]{8,18}(,[0-9a-f]+)? *<';
const word = (level: string) => level.replace(/[^A-Z]/g, '');
const either = (levels: readonly string[]) => `(${levels.map(word).join('|')})>`;

function grep({ text, ignoreCase, levels, otherLevels }: LogSearchOrder): string {
  const low = 'nice -n 10 grep -a';
  if (text === '') return `${low} -b -E -e ${quote(`^${STAMP}${either(levels)}`)}`;
  const found = `${low} -b -F ${ignoreCase ? '-i ' : ''}-e ${quote(text)}`;
  if (levels.length === 0 || otherLevels.length === 0) return found;
  return `${found} | grep -a -v -E -e ${quote(`^[0-9]+:${STAMP}${either(otherLevels)}`)}`;
}

/**
 * Returns the command that searches a range of the file. It prints the file's state, `hits COUNT BYTES` and the
 * byte offsets of at most `limit` matching lines, or `broken` if the host's grep lacks the needed options.
 */
export function searchLog(file: LogFile, order: LogSearchOrder): string {
  const limit = Math.max(1, Math.trunc(order.limit));
  const awk =
    order.keep === 'newest'
      ? `{ n++; a[n % l] = $0 } END { print "hits", n + 0, b; for (i = n > l ? n - l + 1 : 1; i <= n; i++) print a[i % l] }`
      : `{ n++; if (n <= l) a[n] = $0 } END { print "hits", n + 0, b; for (i = 1; i <= n && i <= l; i++) print a[i] }`;
  return [
    'LC_ALL=C; export LC_ALL',
    ...locate(file),
    `x=${whole(order.from)}; y=${whole(Math.min(order.to, Number.MAX_SAFE_INTEGER))}; [ "$y" -le "$s" ] || y=$s; [ "$x" -le "$y" ] || x=$y`,
    `printf 'a\\n' | grep -a -b -F -e a >/dev/null 2>&1 || { echo broken; exit 0; }`,
    `from "$x" | head -c $((y - x)) | tr '\\000' '\\n' | ${grep(order)} | cut -d: -f1 | awk -v l=${limit} -v b=$((y - x)) '${awk}'`,
  ].join('\n');
}

/** A pipeline's exit code is that of its last program, so only their messages show that an earlier one failed. */
export function logFailure(stderr: string): string | undefined {
  const failed =
    /^([gm]?awk|gzip|tail|head|tr|grep|cut|od|stat|find): |^Killed|\d Killed|\b(gzip|tail|head|tr|cut|od|stat|find|nice): (command )?not found$/;
  // `head` closes the pipe once it has enough.
  const harmless = new RegExp(`${errorPattern('broken-pipe')}|write error$|trailing .* ignored|: warning: `);
  return stderr.split('\n').find((line) => failed.test(line) && !harmless.test(line));
}

export interface LogHits {
  count: number;
  bytes: number;
  /** Offsets in the file. */
  offsets: number[];
}

/** Parses the output of `searchLog` after its first line. Returns undefined if the host's tools could not search. */
export function parseHits(lines: string[], from: number): LogHits | undefined {
  const [, count, bytes] = /^hits (\d+) (\d+)$/.exec(lines[0] ?? '') ?? [];
  if (count === undefined || bytes === undefined) return undefined;
  const offsets = lines.slice(1).filter((line) => /^\d+$/.test(line));
  return { count: Number(count), bytes: Number(bytes), offsets: offsets.map((line) => Number(line) + from) };
}
