// Keeps a host's nodes down during maintenance, even if the host reboots.
//
// Deck cannot know every script, unit or watchdog that might start a node, so it removes the execute permission from
// the server's executable. It saves the mode in `<executable>.deck-maintenance`, whose presence marks the lock.
// This file only builds shell commands. A `…Test` changes nothing, and answers with its exit code.
import { quote } from '@/lib/core/commands/quote';

const MODE_FILE_SUFFIX = '.deck-maintenance';
const NETWORK_FILE_SYSTEMS = 'nfs|cifs|smb|ceph|gfs|gpfs|lustre|ocfs|fuse';

/** The executable may be a symbolic link. The lock belongs to the file that it leads to. */
const realPath = (binary: string): string => `$(readlink -m ${quote(binary)})`;

/** Sets `$x` to the executable and `$m` to its mode file, for the rest of a command. */
const setPaths = (binary: string): string => `x=${realPath(binary)}; m="$x${MODE_FILE_SUFFIX}"`;

export const lockedTest = (binary: string): string => `[ -f "${realPath(binary)}${MODE_FILE_SUFFIX}" ]`;

/** Tests that an executable can run, or will once its host leaves maintenance. */
export const runnableTest = (binary: string): string =>
  `{ [ -x ${quote(binary)} ] || ${lockedTest(binary)}; }`;

/** Tests that Deck is able to lock an executable, and that the lock would affect no other installation. */
export function lockableTest(binary: string): string {
  const mayChangeMode = '{ [ -O "$x" ] || [ "$(id -u)" = 0 ]; }';
  const mayWriteModeFile = `[ -w "\${x%/*}" ]`;
  // Another installation may use a hard link, and another host a file on a network file system.
  const hasNoOtherLink = '[ "$(stat -c %h "$x")" = 1 ]';
  const isOnLocalDisk = `! stat -f -c %T "$x" | grep -qE '${NETWORK_FILE_SYSTEMS}'`;
  return `${setPaths(binary)}; ${mayChangeMode} && ${mayWriteModeFile} && ${hasNoOtherLink} && ${isOnLocalDisk}`;
}

/** Locks an executable, and fails if it can still run. It is safe to repeat. */
export function lockCommand(binary: string): string {
  const cannotRun = '[ ! -x "$x" ]';
  const saveModeOnce = 'mode=$(stat -c %a "$x") && { [ -s "$m" ] || echo "$mode" >"$m"; }';
  // The lock must be on disk before the host is switched off.
  const removePermission = 'chmod a-x "$x" && sync "$m" "$x"';
  return `${setPaths(binary)}; ${cannotRun} || { ${saveModeOnce} && ${removePermission}; } && ${cannotRun}`;
}

/** Removes the lock, if there is one. An executable that can already run again keeps its current mode. */
export function unlockCommand(binary: string): string {
  const isUnlocked = '[ ! -f "$m" ]';
  // Unless the file holds a mode of three digits, only the execute permission is added.
  const savedMode = `"$(grep -xE '[0-7]{3}' "$m" || echo +x)"`;
  const restoreMode = `{ [ -x "$x" ] || chmod ${savedMode} "$x"; }`;
  return `${setPaths(binary)}; ${isUnlocked} || { ${restoreMode} && rm -f "$m"; }`;
}
