// One pass of a move's copy: record, flush, copy and verify (docs/adr/067-live-copy.md). Pure.

import type { Piece } from '@/lib/cluster/storage/move';
import { EVICT_FILES, flush } from '@/lib/core/commands/flush';
import { errorNumbers } from '@/lib/core/errors/system-errors';
import { CHOOSE, FUNCTIONS, listBoth, listOriginal, READ_PAIR } from './copy-record';
import { entries, MOUNTS_IN_DIR, script } from './script';

/** `live`: the node may be writing. `final`: it has stopped. `repair`: after `final`, for the files that differed. */
export type Pass = 'live' | 'final' | 'repair';

/** A second change this soon after the first may leave the same ctime. */
const SETTLE_SECONDS = 2;
/** An interrupted comparison loses at most one batch. */
const BATCH_PATHS = 1000;
const BATCH_BYTES = 2 ** 30;

/** The lock waits for a pass that outlived its connection. A crash can lose a ctime, so a record ends with its boot. */
const OPEN = `exec 9<"$old"; flock 9
[ ! -L "$copy" ] && [ ! -L "$work" ] || { echo "$copy: a symbolic link is in the way" >&2; exit 1; }
resolved=$(readlink -m "$copy") || exit 1
mounts=$(dir=$resolved ${MOUNTS_IN_DIR}); [ -z "$mounts" ] || { echo "$mounts" >&2; exit 1; }
if command -v rsync >/dev/null; then tool=rsync; else tool=cp; rm -rf --one-file-system "$copy"; fi; echo "tool $tool"
mkdir -p "$work"; chmod 700 "$copy"; cd "$work"
record=verified-$(cat /proc/sys/kernel/random/boot_id); : >>"$record"
case $(df --output=fstype "$old" | tail -n 1) in ext4 | xfs) echo 'ctime reliable';; *) [ "$pass" != final ] || : >"$record";; esac`;

/**
 * Like `cp -a`, it goes without ACLs and extended attributes where they are refused. Only sparse files get `-S`, which
 * is slow. They are not continued, because `--append` with `-S` can erase the part that is already there. While the
 * node runs, files may vanish, but a fault of the disk or of permissions still fails the copy. rsync 3.5 refuses a
 * destination whose path has another user's link in it.
 */
const RSYNC = String.raw`send() { list=$1; shift
  { status=0; rsync -aH --numeric-ids --partial --no-h $progress --from0 --files-from="$list.names" "$@" "$old/" "$resolved/" 2>errors || status=$?; echo "$status" >status; } |
    stdbuf -oL tr -s '\r' '\n' | stdbuf -oL uniq -w 9
  status=$(cat status); }
transfer() { [ -s "$1.names" ] || return 0
  send "$@" -AX
  ! grep -aqE 'not supported|rsync_xal_set|get_xattr_' errors || send "$@" -A
  ! grep -aq 'not supported' errors || send "$@"
  case $pass-$status in
    *-0) ;;
    live-23 | live-24) if grep -aE ' \((${errorNumbers('not-permitted', 'io', 'denied', 'full', 'read-only').join('|')})\)$' errors >&2; then exit 1; fi;;
    *) tail -n 10 errors >&2; echo "rsync: exit code $status" >&2; exit 1;;
  esac; }
by_density() { walk each "$old" "$1" sh -c 'find "$@" -maxdepth 0 -type f -size +8 -printf "%S %p\0" -o -printf "1 %p\0"' sh >density
  dense='^([1-9]|0\.99)[.0-9]* '
  sed -znr "s/$dense//p" density >dense.names; sed -zr "/$dense/d; s/^[^ ]* //" density >sparse.names; }
progress=--info=progress2; rsync $progress --version >/dev/null 2>&1 || progress=
if [ -s closed ]; then names closed; each "$copy" closed chmod u+w; fi
names outdated; each "$copy" outdated rm -rf --one-file-system
if [ -s short ]; then names short; by_density short; send dense --append; fi
by_density due; transfer sparse -S; transfer dense
chmod 700 "$copy"`;

/** Splits the paths that arrived with the right type, size and links into batches. */
const BATCHES = String.raw`inspect "$copy" due >copied; table copied; pair -a 1 due copied.table >arrived
rm -rf batches; mkdir batches
awk -F '\t' '{${READ_PAIR}
  if (!alike || (a[1] == "f" && a[2] != b[2])) { if (++missed <= 10) print "missed " $1; next }
  if (!n || paths >= ${BATCH_PATHS} || total >= ${BATCH_BYTES}) { close("batches/" n); n++; paths = total = 0 }
  print >("batches/" n); paths++; total += bytes}' arrived`;

/**
 * The sizes are equal, so one `cmp` can compare a whole batch. A result counts only if the path led to the recorded
 * file both before and after. A file that differs is deleted from the copy, or rsync would take it for complete.
 */
const COMPARE = String.raw`unchanged() { names "$1"; inspect "$old" "$1" >now; rows now >now.rows
  awk -F '\t' 'FILENAME == "now.rows" {now[$1] = $2; next} now[$1] == $2' now.rows "$1"; }
contents() { each "$1" files cat 2>/dev/null || echo "cannot read all of $1"; }
for next in batches/*; do [ -f "$next" ] || continue
  mv "$next" batch; unchanged batch >before
  awk -F '\t' '$2 ~ /^f [1-9]/ && $4 == ""' before >files; names files; : >different
  each "$copy" files ${EVICT_FILES}
  contents "$old" | { contents "$copy" | cmp -s - /dev/fd/3; } 3<&0 || {
    each "$old" files sh -c 'for f; do cmp -- "$f" "$copy/$f" >&2 || printf "%s\0\0\0" "$f"; done' sh >unequal; rows unequal >different; }
  unchanged before >after; : >wrong
  awk -F '\t' -v record="$record" -v settled="$settled" 'FILENAME == "different" {different[$1]; next} {${READ_PAIR}
    if ($1 in different) { print >"wrong"; print (a[7] < settled ? "differs " : "missed ") $1; next }
    if (a[7] < settled) print >>record
    paths++; if ($4 == "") total += bytes }
    END {printf "verified %.0f %.0f\n", paths, total}' different after
  if [ -s wrong ]; then names wrong; each "$copy" wrong sh -c 'rm -f "$@" || touch -d @0 "$@"' sh; fi
done`;

/** Prints the lines that `runPass` reads. It writes and deletes only inside Deck's copy. */
export const passCommand = (id: string, piece: Piece, pass: Pass): string =>
  script(id, piece, [
    `pass=${pass}`,
    FUNCTIONS,
    OPEN,
    `settled=$(($(date +%s) - ${SETTLE_SECONDS}))`,
    listBoth(piece),
    // From here on, a write to a mapped page changes the file's ctime again.
    flush('"$old"'),
    CHOOSE,
    'names due',
    `if [ "$tool" = cp ]; then (cd "$old"; ${entries(piece)} -exec cp -a -t "$copy" {} +); else`,
    RSYNC,
    'fi',
    flush('"$copy"'),
    BATCHES,
    COMPARE,
  ]);

/** The final pass for a plan's shell script, where no `runPass` reads the result. It fails unless all is verified. */
export const checkedFinalPass = (id: string, piece: Piece): string =>
  `${passCommand(id, piece, 'final')} |
awk '{print} $1 == "due" {due = $2} $1 == "verified" {verified += $2} END {exit due == "" || due != verified + 0}'`;

/** Prints `changed` if anything has written to the original since the last pass listed it. */
export const changedCommand = (id: string, piece: Piece): string =>
  script(id, piece, [
    FUNCTIONS,
    `cd "$work"; ${listOriginal(piece)} >now`,
    'cmp -s now original || { [ $? = 1 ] && echo changed; }',
  ]);
