import type { NodeArgs } from '@/lib/cluster/records/node';
import { OF_FILE_SYSTEM } from '@/lib/core/commands/contents';
import { oneLine, quote, quoteAll } from '@/lib/core/commands/quote';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import { fileOf, pathsOf } from '../paths';
import { holdPath } from './systemd-unit';

/** The files that the script reads. */
export interface GuardInputs {
  /** One `need ALIAS PARAMETER DIRECTORY` command per directory. The parameter `stored-path` marks a path in the metadata. */
  list: string;
  /** The directories with which an agent's nodes ran at the last shutdown. */
  noted: string;
  /** While this file exists, nothing is checked. */
  override: string;
}

/** The first line of a script that only checks whether a stored path exists. It reads the same list. */
export const FIRST_VERSION = '# Written by DolphinDB Deck.';

const word = (text: string): string => quote(oneLine(text));

/** Prints the items of parameter `p` for alias `a`. A line for the alias wins over a pattern, and that over a general line. */
const SETTING = String.raw`{
    i = index($0, "="); key = substr($0, 1, i - 1); gsub(/[ \t]/, "", key)
    n = split(key, part, "."); if (!i || part[n] != p || key ~ /[^A-Za-z0-9_.%?-]/) next
    like = part[1]; gsub(/[?]/, ".", like); gsub(/%/, ".*", like)
    rank = n == 1 ? 1 : part[1] == a ? 3 : a ~ ("^" like "$") ? 2 : 0
    if (rank && rank >= best) { best = rank; value = substr($0, i + 1) }
  } END {
    gsub(/<ALIAS>/, a, value); n = split(value, item, ",")
    for (i = 1; i <= n; i++) { gsub(/^[ \t]+|[ \t\r]+$/, "", item[i]); if (item[i] != "") print item[i] }
  }`;

/**
 * Returns the script that a unit runs before its node. The list can be stale, so a directory is excused if the host
 * has newer evidence that the node no longer uses it. An agent's host may not have the cluster's configuration, which
 * is why the command lines of its nodes are noted at shutdown.
 */
export function guardScript(node: NodeArgs, { list, noted, override }: GuardInputs): string {
  const isAgent = node.role === 'agent';
  const own = isStandaloneNode(node) ? 'dolphindb.cfg' : 'controller.cfg';
  const configs = isAgent ? [fileOf(node, 'cluster.cfg'), noted] : [fileOf(node, own)];
  return String.raw`# Written by DolphinDB Deck. Version 2.
#   check  Fails if a directory in which Deck saw data is missing or empty, or its former path does not lead to it.
#   note   Saves the directories of the running data nodes.
list=${word(list)}
override=${word(override)}
hold=${word(holdPath(node.dir))}
home=${word(pathsOf(node).data)}
work=${word(pathsOf(node).work)}
members=${isAgent ? word(fileOf(node, 'cluster.nodes')) : ''}

# filled DIRECTORY PARAMETER. Sets fault. dfsMetaDir may also hold nodes' homes.
filled() {
  kind=; [ "$2" != dfsMetaDir ] || kind='! -type d'
  fault='is missing or empty'
  first=$(LC_ALL=C find "$1/" -mindepth 1 -maxdepth 1 $kind ! ${quoteAll(OF_FILE_SYSTEM)} -print -quit 2>&1) || {
    case $first in *'No such file'*) ;; *) fault="cannot be read ($first)" ;; esac
    return 1
  }
  [ -n "$first" ]
}

option() { tr '\0' '\n' 2>/dev/null <"$1/cmdline" | sed -n "/^-$2\$/{n;p;q;}"; }

# running ALIAS. Sets proc to the process of this data node.
running() {
  for proc in $(grep -alzsx datanode /proc/[0-9]*/cmdline); do
    proc=$(dirname "$proc")
    case $(option "$proc" localSite) in *:"$1") ;; *) continue ;; esac
    (cd -P "$proc/cwd" && [ "$(dirname "$(option "$proc" home)")" -ef "$home" ]) 2>/dev/null && return 0
  done
  return 1
}

removed() { [ "$members" -nt "$list" ] && grep -qsF ${word(`:${node.alias}`)} "$members" && ! grep -qF ":$1" "$members"; }

# setting FILE ALIAS PARAMETER
setting() {
  LC_ALL=C awk -v a="$2" -v p="$3" '${SETTING}' "$1" 2>/dev/null
}

# moved FILE ALIAS PARAMETER DIRECTORY. True if the file now names only other directories, and none is empty.
moved() {
  [ "$1" -nt "$list" ] || return 1
  now=$(setting "$1" "$2" "$3")
  [ -n "$now" ] || [ "$3" != chunkMetaDir ] || now=$(setting "$1" "$2" volumes | head -n 1)
  [ "$3" != TSDBMeta ] || now=$(setting "$1" "$2" TSDBRedoLogDir | sed 's|[^/]*/*$|TSDBMeta|')
  [ -n "$now" ] || return 1
  printf '%s\n' "$now" | while IFS= read -r dir; do
    case $dir in /*) ;; *) dir=$home/$dir ;; esac
    case $(readlink -m "$4")/ in "$(readlink -m "$dir")"/*) exit 1 ;; esac
    filled "$dir" "$3" || exit 1
  done
}

# listed DIRECTORY. True if Deck has seen a node run with it.
listed() (
  wanted=$1
  need() { [ ! "$3" -ef "$wanted" ] || exit 0; }
  . "$list"
  exit 1
)

# copied FILE ALIAS VOLUME. True if the file now names a new copy of the volume, and not the volume itself.
copied() {
  [ "$1" -nt "$list" ] || return 1
  chunk=$(find "$3/CHUNKS/" -type f -printf %P -quit)
  setting "$1" "$2" volumes | {
    status=1
    while IFS= read -r dir; do
      case $dir in /*) ;; *) exit 1 ;; esac
      [ ! "$dir/CHUNKS" -ef "$3/CHUNKS" ] || exit 1
      [ ! -f "$dir/CHUNKS/$chunk" ] || listed "$dir" || status=0
    done
    exit $status
  }
}

# leads ALIAS PATH ENTRY DIRECTORY. A node opens its chunks under the absolute paths in its metadata.
leads() {
  [ "$2/$3" -ef "$4/$3" ] || return 1
  [ "$2" = "$4" ] || return 0
  for config in ${configs.map(word).join(' ')}; do ! copied "$config" "$1" "$2" || return 1; done
}

# forgotten DIRECTORY. True if nothing sets dfsMetaDir any more, and its default directory has no metadata.
forgotten() {
  case $1/ in "$home"/* | "$work"/ | "$work"/dfsMeta/) return 1 ;; esac
  dropins=$(dirname "$list")
  [ -r ${word(fileOf(node, own))} ] || return 1
  ! LC_ALL=C grep -aqs '^[^#]*dfsMetaDir' ${word(fileOf(node, own))} "${'$'}{dropins%.d}" "$dropins"/*.conf || return 1
  [ -z "$(find -L "$home/" -maxdepth 3 -name '*.deck-*' -prune -o -name 'DFSM*' -print -quit)" ]
}

check() {
  if [ "$2" = dfsMetaDir ] && filled "$3" "$2" && forgotten "$3"; then
    printf '%s has its metadata in %s, but its configuration does not set dfsMetaDir. Set it to this directory.\n' "$1" "$3"
    refused=1
    return
  fi
  if [ "$2" = stored-path ]; then
    if leads "$1" "$3" "$4" "$5" || running "$1" || removed "$1"; then return; fi
    printf '%s opens its data under %s, but that path does not lead to it. If the data has moved, link this path to it.\n' "$1" "$3"
    refused=1
    return
  fi
  if filled "$3" "$2" || running "$1" || removed "$1"; then return; fi
  for config in ${configs.map(word).join(' ')}; do moved "$config" "$@" && return; done
  printf '%s had data in %s (%s), but that directory %s.\n' "$1" "$3" "$2" "$fault"
  refused=1
}

note() {
  running "$1" || return
  for name in "$2" volumes TSDBRedoLogDir; do printf '%s.%s=%s\n' "$1" "$name" "$(option "$proc" "$name")"; done
}

# systemd does not test a unit's conditions again while it keeps restarting it.
if [ "$*" = check ] && [ -e "$hold" ]; then
  echo "Not starting: a run of Deck holds this installation ($hold)."
  exit 1
fi

[ -e "$list" ] || exit 0
if [ "$1" = note ]; then
  need() { note "$@"; }
  lines=$(. "$list")
  umask 022
  [ -z "$lines" ] || printf '%s\n' "$lines" >${word(noted)}
  exit 0
fi

[ ! -e "$override" ] || exit 0
refused=
need() { check "$@"; }
. "$list" || exit 1
[ -n "$refused" ] || exit 0
echo "Not starting without this data. Mount the disk or put the data back."
echo "To start anyway, run as root: touch $override"
# The journal may not assign these lines to the unit if their writer has already exited.
[ "$PPID" != 1 ] || sleep 1
exit 1
`;
}
