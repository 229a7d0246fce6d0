import { pathsOf } from '@/lib/cluster/installations/paths';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { quote } from '@/lib/core/commands/quote';

/**
 * Returns the lines of restore.sh that exit while a node of the installation runs. A node is known by its home
 * directory, because every user can read a command line, also that of a process in a container. A server that
 * cannot be placed stops the script too, unless NODES_STOPPED=1 is set.
 */
export function runningCheck(at: InstalledAt): string {
  return `dir=$(readlink -m -- ${quote(at.dir)})
data=$(readlink -m -- ${quote(pathsOf(at).data)})
runs() { echo "process \${1##*/}: a node runs" >&2; exit 1; }
unsure() { [ "\${NODES_STOPPED:-}" = 1 ] || { echo "$1. If every node of this cluster is stopped, run this script again with NODES_STOPPED=1" >&2; exit 1; }; }
words() { tr '\\0' '\\n' 2>/dev/null <"$1/cmdline" || true; }
is_data() { [ "$1" -ef "$data" ] || [ "$(readlink -m -- "$1" 2>/dev/null)" = "$data" ]; }
p=$(ls -l --quoting-style=literal /proc/[0-9]*/exe 2>/dev/null | grep -F -- "/exe -> $dir/" | sed -n '1s,/exe -> .*,,p')
[ -z "$p" ] || runs "$p"
[ -r /proc/1/cmdline ] || unsure "the processes of other users are hidden"
for file in $(grep -als dolphindb /proc/[0-9]*/cmdline || true); do
p=\${file%/cmdline}
home=$(words "$p" | sed -n '/^-home$/{n;p;q;}')
if [ -z "$home" ]; then
case $(words "$p" | sed -n 1p) in dolphindb | */dolphindb) ;; *) continue ;; esac
home=$(dirname -- "$(readlink "$p/exe" 2>/dev/null || echo .)")
fi
case $home in
/*) if [ -d "$p/root/" ]; then home=$p/root$home; elif [ ! -d "$home" ] && ! is_data "$home"; then home=; fi ;;
*) if [ -d "$p/cwd/" ]; then home=$p/cwd/$home; else home=; fi ;;
esac
if [ -z "$home" ]; then
[ -z "$(words "$p")" ] || unsure "process \${p#/proc/} is a DolphinDB server that this user cannot inspect"
elif is_data "$home" || is_data "$home/.."; then runs "$p"
fi
done`;
}
