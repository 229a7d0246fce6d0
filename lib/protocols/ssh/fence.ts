// Keeps the commands of two Decks apart on a host after a failover (ADR 048).
import type { Lease } from '@/lib/core/access/lease';

/**
 * Each command leaves an empty file named EPOCH.PID.GROUP.START, then reads the others. It gives up if one has a
 * higher epoch, and first stops those with a lower one. Writing before reading means that of two commands that
 * start together, at least one sees the other. EPOCH.0.0.0 outlives the commands.
 */
const compare = (epoch: number, readStat: string): string => `(
cd "$_f" || exit 0
true >>"${epoch}.$$.\${_g:-$$}.\${_s:-0}"; true >>${epoch}.0.0.0; IFS=.; _x=
alive() { _s=; IFS=' ' ${readStat} <"/proc/$1/stat"; [ "$_s" = "$2" ]; }
for _m in [0-9]*.*; do
set -- $_m
[ "$1" -le ${epoch} ] || exit 75
[ "$_m" != ${epoch}.0.0.0 ] || continue
if ! alive "$2" "$4"; then _x="$_x $_m"; continue; fi
[ "$1" -lt ${epoch} ] || continue
kill -s TERM -- "-$3"; _i=0
while [ $_i -lt 30 ] && kill -s 0 -- "-$3"; do _i=$((_i+1)); sleep 0.1; done
kill -s KILL -- "-$3"
done
IFS=' '; [ -z "$_x" ] || rm -f $_x; exit 0
) </dev/null >/dev/null 2>&1`;

/** Returns the shell lines that run before a command. A directory that cannot be used, such as on a full disk, must not block the command. */
export const fenceLines = ({ id, epoch }: Lease, readStat: string): string[] => [
  `_f=/tmp/.deck-${id}-$(id -u); [ -d "$_f" ] || mkdir -m 700 "$_f" 2>/dev/null`,
  `if [ -O "$_f" ] && [ ! -L "$_f" ]; then ${compare(epoch, readStat)}`,
  '[ $? != 75 ] || { echo "deck: another Deck is active now" >&2; exit 75; }; fi',
];
