// What the shell commands of a move share. Pure.

import { asideOf, type Piece, stagingOf } from '@/lib/cluster/storage/move';
import { FILE_SYSTEM_ENTRIES } from '@/lib/core/commands/contents';
import { quoteAll, shell } from '@/lib/core/commands/quote';
import { errorEnding } from '@/lib/core/errors/system-errors';

/** The directory inside Deck's copy that holds the record of what has been verified. */
export const RECORD = '.deck-record';

/** How the directories begin that keep what a node wrote after an interrupted switch. */
export const LATER = '.deck-later';

/** Returns a `find` of the entries that move, in the current directory. */
export function entries({ only, except }: Piece): string {
  const left = [...FILE_SYSTEM_ENTRIES, '*.deck-*', ...except].flatMap((name) => ['!', '-name', name]);
  const chosen = only ? ['(', ...only.flatMap((name) => ['-o', '-name', name]).slice(1), ')'] : [];
  return `find . -mindepth 1 -maxdepth 1 ${quoteAll([...left, ...chosen])}`;
}

/** Returns a `find` through everything that moves. */
export const below = (piece: Piece, tests: string): string =>
  `${entries(piece)} ${shell`-exec sh -c ${`find "$@" ${tests}`} sh {} +`}`;

/** Defines `walk COMMAND…`, for files that a running node may delete. Any other error is printed, and fails it. */
export const WALK = `walk() { { errors=$("$@" 2>&1 >&4) || printf '%s\\n' "\${errors:-$1 failed}" |
{ ! grep -aEv ': ${errorEnding('missing', 'not-directory')}' >&2; }; } 4>&1; }`;

/** Prints the mounts at and below the path in the variable `dir`. */
export const MOUNTS_IN_DIR = `awk '{gsub(/\\\\040/, " ", $2)} index($2 "/", ENVIRON["dir"] "/") == 1 {print $2 " (mount)"}' /proc/self/mounts`;

export const script = (id: string, piece: Piece, lines: string[]): string =>
  [
    shell`(export old=${piece.from} new=${piece.to} copy=${stagingOf(id, piece)} aside=${asideOf(id, piece)}`,
    ...lines,
    ')',
  ].join('\n');
