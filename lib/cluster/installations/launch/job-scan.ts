import type { NodeArgs } from '@/lib/cluster/records/node';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote, quoteAll } from '@/lib/core/commands/quote';
import { isStandaloneNode, launchedRoleOf } from '@/lib/core/topology/roles';
import { pathsOf, startScriptOf } from '../paths';
import { PASS_THROUGH, SESSION_HOSTS, SHELLS } from './programs';
import { mayRestart } from './script-behaviour';

/** Something outside a node's parent chain that starts the node. */
export interface Job {
  /** A crontab, a script, a program or a systemd unit. */
  file: string;
  /** The line of a crontab, or the pid of a process. */
  line: number;
  /** A cron schedule, `@reboot`, `@timer`, `@user-timer` or `@process`. */
  schedule: string;
}

/** Where to search: shell patterns, and whether to ask the host's own systemd and /etc. */
const EVERYWHERE = {
  crontabs: '/etc/crontab /etc/cron.d/* /var/spool/cron/* /var/spool/cron/crontabs/*',
  pids: '[0-9]*',
  system: true,
};

// Each source prints its jobs as `file:line:schedule text`.

const SCRIPTS_OF_SYSTEM = `for f in /etc/rc.local /etc/cron.hourly/* /etc/cron.daily/*; do
  case $f in */rc.local) w=reboot;; *.hourly/*) w=hourly;; *) w=daily;; esac
  [ -x "$f" ] && { [ $w != daily ] || grep -qi dolphindb "$f"; } && echo "$f:1:@$w $f"
done`;

/** Timers, path units, services that systemd keeps retrying, and units that uphold the node's own. A user's systemd answers only that user. */
const units = (own: string[]) => `triggers() {
  { $1 list-units --type=timer,path --state=active --no-legend --plain; $1 list-units --type=service --state=auto-restart --no-legend --plain; } | while read -r u _; do
    case $u in systemd-*${own.map((unit) => `|${quote(unit)}`).join('')}) continue;; *.service) s=$u;; *) s=$($1 show -p Triggers "$u"); s=\${s#*=};; esac
    w=$2; case $u in *.timer) $1 cat "$u" | grep -qE '^On(Calendar|Unit)' || w=reboot;; esac
    printf '%s:1:@%s %s\\n' "$u" "$w" "systemctl start $s ; $($1 cat "$s" | grep -E '^(Exec|WorkingDirectory|Environment)' | sed 's/=[-@+!]*/ /' | tr '\\n"' '  ')"
  done
}
[ ! -d /run/systemd/system ] || triggers systemctl timer
for d in /run/user/*; do [ -S "$d/systemd/private" ] || continue
  as=; [ "\${d##*/}" = "$(id -u)" ] || as="runuser -u $(stat -c %U "$d") --"
  triggers "$as env XDG_RUNTIME_DIR=$d systemctl --user" user-timer
done
for s in ${quoteAll(own)}; do for u in $(systemctl show -p UpheldBy "$s" | cut -d= -f2); do
  systemctl is-active -q "$u" && echo "$u:1:@timer systemctl start $s"
done; done`;

/** Servers, programs that only show files, and supervisord, which Deck asks directly. */
const NO_WATCHDOGS = `dolphindb|${PASS_THROUGH}|${SESSION_HOSTS}|systemd-.*|vi|vim.*|nano|emacs.*|less|more|tail|tee|cat|grep|sleep`;
const JOIN_ARGUMENTS = `{i = index($0, ":"); p = substr($0, 1, i - 9); v = substr($0, i + 1)}
i == 0 || $0 !~ /^.proc.[0-9]+.cmdline:/ {if ($2 != "") e[$1] = $2; next}
p in t {t[p] = t[p] " " v; next} {t[p] = ""}
END {for (p in e) {n = e[p]; sub(/.*\\//, "", n); if (n !~ /^(${NO_WATCHDOGS})$/ && t[p] !~ /_c=|supervisord( |$)/) print p, e[p], n ~ /^(${SHELLS})$/ ? "shell" : "process", t[p]}}`;

/**
 * Running programs, with the files that they name or keep in /etc under their own name. Shells keep their script open
 * as descriptor 255 (bash) or 10 (dash). Deck's own commands contain `_c=`.
 */
const processes = (pids: string, mentions: string, system: boolean) =>
  `seen=; { find /proc/${pids}/exe -maxdepth 0 -printf '%h %l\\n'; grep -azHs '' /proc/${pids}/cmdline /dev/null | tr '\\0\\n' '\\n '; } | LC_ALL=C awk '${JOIN_ARGUMENTS}' | while read -r p e kind t; do
  f=; n=\${e##*/}; set -f
  for w in $t; do case $w in /*) ;; *) w=$p/cwd/$w;; esac; [ -n "$f" ] || [ ! -f "$w" ] || f=$w; done; set +f
  if [ "$kind" = shell ]; then for w in "$p/fd/10" "$p/fd/255"; do [ ! -f "$w" ] || f=$w; done
  elif ${system}; then case $seen in *" $n "*) ;; *) seen="$seen $n "; set -- /etc/"$n"*
    [ ! -e "$1" ] || t="$t $(grep -rlsiE -e ${quote(mentions)} "$@" | tr '\\n' ' ')";; esac
  fi
  case $f$t in *[/]*|*start*|*-mode*) ;; *) continue;; esac
  [ -z "$f" ] || f=$(readlink -f "$f")
  w=\${f:-$e}; case $w in *:*) w=$(echo "$w" | tr : _);; esac
  printf '%s:%s:@%s %s\\n' "$w" "\${p#/proc/}" "$kind" "$t $f $(readlink "$p/cwd")"
done`;

/** Deck's own checks run beside the scan, and their programs name start scripts too. They may have ended by now. */
const RUNS_BY_ITSELF = `runs_by_itself() {
  up=$1
  while [ "\${up:-0}" -gt 1 ]; do
    ! grep -qsz '^_c=' "/proc/$up/cmdline" || return 1
    up=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$up/status" 2>/dev/null)
  done
  [ -d "/proc/$1" ]
}`;

/**
 * Returns a command that lists the jobs that start this node: the job, or a file up to five references away, names
 * the installation and a start command, or starts one of `services`. It follows patterns and directories of configuration files, and forks equally often for one file or a hundred. Its output may hold passwords from scripts.
 */
export function jobsCommand(
  node: NodeArgs,
  services: string[],
  { crontabs, pids, system } = EVERYWHERE,
): string {
  const role = launchedRoleOf(node);
  const { work, programs } = pathsOf(node);
  // Searching for a process, or killing it, is not starting it.
  const searches = `s/(p?grep|pkill|pidof)( +-[^ ]+)* +("[^"]*"|'[^']*'|[^ ]+)//g`;
  // A standalone server needs no options.
  const bare = isStandaloneNode({ role }) ? '|(^|[ ;&]|server)[.]?/dolphindb( +[-<>&]| *$)' : '';
  const starts = `${startScriptOf(role)}|start[$]|${role}\\.sh +(re)?start|-mode[ "',]+(${role}|[$])${bare}`;
  const pattern = (text: string) => text.replace(/[^\w@:/-]/g, '.');
  const names = services.map((name) => pattern(name.replace(/\.service$/, ''))).join('|');
  const byService = `(systemctl|supervisorctl)[^;|&]* (re)?start [^;|&]*\\b(${names})([^-_[:alnum:]]|$)|service +(${names}) +(re)?start`;
  const sources = [
    `grep -Hns '' ${crontabs}`,
    processes(pids, `dolphindb|${pattern(node.dir)}`, system),
    ...(system
      ? [
          `[ "$(id -u)" = 0 ] || crontab -l | grep -n '' | sed 's/^/crontab -l:/'`,
          SCRIPTS_OF_SYSTEM,
          units(services.filter((name) => name.endsWith('.service'))),
        ]
      : []),
  ];
  return `words() { tr -s ' \\t;&|()<>=,[]"'"'" '\\n'; }
add() { case $known in *" $1 "*) ;; *) known="$known$1 " files="$files $1";; esac; }
unread() { [ -r "$1" ] || ${absentTest('"$1"')} || printf 'UNREAD\\t%s\\n' "$1" >&3; }
${RUNS_BY_ITSELF}
exec 3>&1
for f in ${crontabs}; do [ ! -f "$f" ] || unread "$f"; done
included() {
  case $1 in /etc/systemd*|/etc/init.d*|/etc/rc*|/etc/cron*|/etc/supervisor*) return;; /etc/?*|/*.json|/*.yml|/*.yaml|/*.conf|/*.ini|/*.toml) ;; *) return;; esac
  each "$1"
}
each() {
  case $1 in *\\**) g=$1;; *) [ -d "$1" ] || return; g=\${1%/}/*;; esac
  set +f; set -- $g; set -f
  [ $# -gt 50 ] || for g; do [ ! -f "$g" ] || add "$g"; done
}
scripts() {
  new=$1 known=' ' dirs=; set -f
  for depth in 1 2 3 4 5; do
    printf '%s\\n' "$new"; files=
    case $new in */*|*.sh*|*.py*) ;; *) return 0;; esac
    all=$(printf '%s\\n' "$new" | words | awk '/\\/|\\.(sh|py)$/ && !seen[$0]++ && n++ < 200')
    for w in $all; do case $w in /*) [ ! -d "$w" ] || dirs="$dirs $w";; esac; done
    case $new in *run-parts*|*' in /'*)
      for w in $(printf '%s\\n' "$new" | grep -oE '(run-parts( +-[^ ]+)* +/[^ ;&|]+|for +[[:alnum:]_]+ +in +/[^ ;&|]*[*][^ ;&|]*)' | sed 's/.* //'); do each "$w"; done;;
    esac
    for w in $all; do
      case $w in /*.sh|/*.py) unread "$w";; esac
      case $w in *.log|*.out|*.nohup|*.cfg|/proc/*|/dev/*|/sys/*) continue;; /*) bases=/; included "$w";; *) bases=$dirs w=\${w#\\$*/};; esac
      for d in $bases; do f=\${d%/}/\${w#/}; [ ! -f "$f" ] || { add "$f"; break; }; done
    done
    [ -n "$files" ] && files=$(LC_ALL=C grep -Ils . $files) || [ -n "$files" ] || return 0
    new=$(echo "$files"; head -c 65536 $files | grep -av '^[[:space:]]*#')
  done 2>/dev/null
  printf '%s\\n' "$new"
}
inside() {
  words | grep '^/' | sort -u | xargs -rd '\\n' readlink -m | while read -r w; do
    for d in ${quoteAll([node.dir, work, programs])}; do case $w/ in "$d"/*) echo yes;; esac; done
  done | grep -q yes
}
{ ${sources.join('\n')}; } 2>/dev/null |
grep -aE '^[^:]*:[0-9]+:[[:space:]]*[0-9*@]' | grep -av 'run-parts.* /etc/cron[.]' | while IFS=: read -r file line job; do
  text=$(scripts "$job")
  case $text in *start*|*-mode*|*dolphindb*) ;; *) continue;; esac
  text=$(printf '%s\\n' "$text" | sed -E ${quote(searches)})
  if { printf '%s\\n' "$text" | grep -qE -e ${quote(starts)} && printf '%s\\n' "$text" | inside; }${names ? ` || printf '%s\\n' "$text" | grep -qE ${quote(byService)}` : ''}; then
    case $job in @process*|@shell*) runs_by_itself "$line" || continue;; esac
    s=; case $job in @shell*) s=$({ tr '\\0' '\\n' <"/proc/$line/cmdline"; head -c 65536 "$file" | grep -I ''; } 2>/dev/null | base64 -w0);; esac
    printf 'JOB\\t%s\\t%s\\t%s\\t%s\\n' "$file" "$line" "$(printf '%s\\n' "$job" | awk '{print /^ *@/ ? $1 : $1 " " $2 " " $3 " " $4 " " $5}')" "$s"
  fi
done; true`;
}

/** Reads the output of `jobsCommand`. A running shell counts only if its script can come back to the start command. */
export function parseJobs(output: string): Job[] {
  return [...output.matchAll(/^JOB\t(.*)\t(\d+)\t(.*)\t(.*)$/gm)].flatMap(
    ([, file = '', line, schedule = '', script = '']): Job[] => {
      if (schedule !== '@shell') return [{ file, line: Number(line), schedule }];
      const loops = mayRestart(Buffer.from(script, 'base64').toString());
      return loops ? [{ file, line: Number(line), schedule: '@process' }] : [];
    },
  );
}

/** Returns the crontabs and scripts that `jobsCommand` came across and could not read. */
export const parseUnread = (output: string): string[] => [...new Set(output.match(/(?<=^UNREAD\t).+/gm))];
