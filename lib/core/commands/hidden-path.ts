import { errorCases } from '@/lib/core/errors/system-errors';

/**
 * Returns the condition that a path may exist although `[ -e ]` is false, as below a closed directory or on a failing
 * disk. It leaves the reason in `$_why`. The path is a shell word.
 */
export const isHidden = (word: string): string =>
  `{ [ ! -e ${word} ] && ! _why=$(LC_ALL=C stat -L -- ${word} 2>&1) && case $_why in (${errorCases('missing', 'not-directory')}) false ;; esac; }`;

/** Returns the command that exits with the reason unless the host can tell whether the path exists. */
export const requireVisible = (word: string): string =>
  `if ${isHidden(word)}; then printf '%s\\n' "$_why" >&2; exit 74; fi`;

/** Returns a test that nothing is at a path, given as a shell word. Unlike `[ ! -e … ]`, it fails for a hidden one. */
export const absentTest = (word: string): string => `{ [ ! -e ${word} ] && ! ${isHidden(word)}; }`;
