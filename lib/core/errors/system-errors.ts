// Recognises the operating system's errors: in programs' messages, in shell commands and in Node's codes. Pure.

/** Linux's name and number, glibc's text in the C locale, and musl's (BusyBox on Alpine) where it differs. */
type Errno = [code: string, number: number, ...texts: string[]];

/** The kinds are narrow, so that a caller which skips or deletes something names exactly what allows it. */
const ERRORS = {
  missing: [['ENOENT', 2, 'No such file or directory']],
  'not-directory': [['ENOTDIR', 20, 'Not a directory']],
  'is-directory': [['EISDIR', 21, 'Is a directory']],
  'link-loop': [['ELOOP', 40, 'Too many levels of symbolic links', 'Symbolic link loop']],
  'long-name': [['ENAMETOOLONG', 36, 'File name too long', 'Filename too long']],
  denied: [['EACCES', 13, 'Permission denied']],
  'not-permitted': [['EPERM', 1, 'Operation not permitted']],
  // A disk or a quota that has run out of inodes gives the same errors.
  full: [
    ['ENOSPC', 28, 'No space left on device'],
    ['EDQUOT', 122, 'Disk quota exceeded', 'Quota exceeded'],
  ],
  'read-only': [['EROFS', 30, 'Read-only file system']],
  io: [['EIO', 5, 'Input/output error', 'I/O error']],
  corrupt: [
    ['EBADMSG', 74, 'Bad message'],
    ['EUCLEAN', 117, 'Structure needs cleaning'],
  ],
  'broken-pipe': [['EPIPE', 32, 'Broken pipe']],
} satisfies Record<string, Errno[]>;

type Kind = keyof typeof ERRORS;
type Kinds = [Kind, ...Kind[]];

/** DolphinDB, Docker, unzip and debuggers reword these. A registry's "Quota exceeded for …" is no full disk. */
const REWORDED: Partial<Record<Kind, RegExp>> = {
  full: /\b(ENOSPC|EDQUOT)\b|no space left|disk (is )?full|disk quota exceeded|quota exceeded( \(|$)/im,
  denied: /permission denied/i,
  'not-permitted': /not permitted/i,
};

const errnosOf = (kinds: Kind[]): Errno[] => kinds.flatMap((kind): Errno[] => ERRORS[kind]);

/** Returns a regular expression for JavaScript, awk, `grep -E` and `sed -r`. It has no slash and no quote. */
export function errorPattern(...kinds: Kinds): string {
  const texts = errnosOf(kinds).flatMap(([, , ...own]) => own);
  return `(${texts.join('|').replaceAll('/', '.')})`;
}

/** Like `errorPattern`, but only at the end of a message, where no path can imitate it. uutils adds the number. */
export const errorEnding = (...kinds: Kinds): string => `${errorPattern(...kinds)}( [(]os error [0-9]+[)])?$`;

/** Like `errorEnding`, as the patterns of a shell's `case`. */
export const errorCases = (...kinds: Kinds): string =>
  errnosOf(kinds)
    .flatMap(([, number, ...texts]) => texts.map((text) => `*': ${text}'|*': ${text} (os error ${number})'`))
    .join('|');

export const errorNumbers = (...kinds: Kinds): number[] => errnosOf(kinds).map(([, number]) => number);

export const endsWithError = (message: string, ...kinds: Kinds): boolean =>
  new RegExp(errorEnding(...kinds)).test(message);

/** Searches a whole output, to explain a failure. To excuse one, use `endsWithError`. */
export const mentionsError = (output: string, ...kinds: Kinds): boolean =>
  kinds.some((kind) => (REWORDED[kind] ?? new RegExp(errorPattern(kind))).test(output));

/** Node 20 has no name for some of these errors. */
const codesOf = ([code, number]: Errno): unknown[] => [code, `Unknown system error -${number}`];

/** Tests an error that Node has thrown. */
export const isSystemError = (error: unknown, ...kinds: Kinds): boolean =>
  errnosOf(kinds)
    .flatMap(codesOf)
    .includes((error as { code?: unknown } | null)?.code);

/** Returns the words for one of Node's codes. */
export const errnoText = (code: string): string | undefined =>
  errnosOf(Object.keys(ERRORS) as Kind[])
    .find((own) => codesOf(own).includes(code))?.[2]
    ?.toLowerCase();

/** Returns whether Deck's own disk is full. The database reports this only in message text, from several layers. */
export const isDiskFull = (error: unknown): boolean =>
  error instanceof Error &&
  /database or disk is full|^(ENOSPC|EDQUOT|Unknown system error -122)/.test(error.message);
