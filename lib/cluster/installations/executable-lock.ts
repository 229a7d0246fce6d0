// Without its execute permission, no script, unit or watchdog can start a server. A file beside it keeps the mode.
import { quote } from '@/lib/core/commands/quote';

const located = (binary: string): string => `x=$(readlink -m ${quote(binary)}); m="$x.deck-maintenance"`;

export const lockedTest = (binary: string): string =>
  `[ -f "$(readlink -m ${quote(binary)}).deck-maintenance" ]`;

/** Returns a test that an executable can run, or will once its host leaves maintenance. */
export const runnableTest = (binary: string): string =>
  `{ [ -x ${quote(binary)} ] || ${lockedTest(binary)}; }`;

/** Other hosts may use a file on a network file system, and other installations a hard link. */
export const lockableTest = (binary: string): string =>
  `${located(binary)}; { [ -O "$x" ] || [ "$(id -u)" = 0 ]; } && [ -w "\${x%/*}" ] && [ "$(stat -c %h "$x")" = 1 ] && ! stat -f -c %T "$x" | grep -qE 'nfs|cifs|smb|ceph|gfs|gpfs|lustre|ocfs|fuse'`;

export const lockCommand = (binary: string): string =>
  `${located(binary)}; [ ! -x "$x" ] || { mode=$(stat -c %a "$x") && { [ -s "$m" ] || echo "$mode" >"$m"; } && chmod a-x "$x" && sync "$m" "$x"; } && [ ! -x "$x" ]`;

export const unlockCommand = (binary: string): string =>
  `${located(binary)}; [ ! -f "$m" ] || { { [ -x "$x" ] || chmod "$(grep -xE '[0-7]{3}' "$m" || echo +x)" "$x"; } && rm -f "$m"; }`;
