import { errorPattern } from '@/lib/core/errors/system-errors';

/** Files come and go under a running node, links may loop, and a reader such as `head` may close the pipe. */
const HARMLESS = `${errorPattern('missing', 'not-directory', 'link-loop', 'broken-pipe')}|loop detected|write error|warning:`;

/**
 * Returns a command that runs a pipeline, and exits with the reason if a `find` in it met a fault such as an I/O error.
 * Denied permissions are left to the caller, which can name the closed paths.
 */
export const failingOnFindErrors = (pipeline: string): string =>
  [
    `{ _errors=$( (export LC_ALL=C; ${pipeline}) 2>&1 >&3 | LC_ALL=C awk '/^find: / && !/${HARMLESS}|${errorPattern('denied')}/ && n++ < 5'); } 3>&1`,
    `[ -z "$_errors" ] || { printf '%s\\n' "$_errors" >&2; exit 74; }`,
  ].join('; ');
