import type { NodeArgs } from '@/lib/clusters/node';
import { quote, quoteAll } from '@/lib/commands/quote';
import type { Finding } from '@/lib/finding';
import { finding } from '@/lib/make-finding';
import { pathsOf, startScriptOf } from '../paths';
import { about } from './about';

/** A cron job, or a script that loops in the background, that starts a node. */
interface Watchdog {
  file: string;
  line: number;
  schedule: string;
  /** The process of a looping script. */
  pid?: number;
}

/** Shell patterns for where to search. */
const EVERYWHERE = {
  crontabs: '/etc/crontab /etc/cron.d/* /var/spool/cron/* /var/spool/cron/crontabs/*',
  pids: '[0-9]*',
};

/** Matches the first line of an endless shell loop. */
export const ENDLESS_LOOP = String.raw`(while +(true|:|\[+ +(1|true) +\]+|sleep [^;]*)|until +[^;]*dolphindb[^;]*|for *\(\( *; *; *\)\)) *(;|$)`;

/** Prints the loop of each running script as a cron job, with the directories that it may use. Shells keep their script open as descriptor 255 (bash) or 10 (dash). */
const loops = (pids: string) => `for f in /proc/${pids}/fd/255 /proc/${pids}/fd/10; do
  p=\${f%/fd/*}; [ -f "$f" ] && read -r c <"$p/comm" || continue
  case $c in *sh) ;; *) [ "\${f##*/}" = 255 ] || continue;; esac
  body=$(head -c 65536 "$f" | grep -v '^[[:space:]]*#' | sed -nE '/${ENDLESS_LOOP}/,/(^|[; ])done/p' | tr '\\n' ';')
  [ -z "$body" ] || printf '%s:%s:@loop %s\\n' "$(readlink "$f" | tr : _)" "\${p#/proc/}" "$body $(readlink "$p/cwd") $(head -c 65536 "$f" | grep -oE '(=|cd )"?/[^ ;]*' | tr '\\n' ' ')"
done 2>/dev/null`;

/**
 * Returns a command that lists the cron jobs and looping scripts that start this node: the job, or a script up to two calls below it, names the installation and
 * a start command, or starts one of `services`. It prints no job's command, which may hold a password.
 */
export function watchdogsCommand(
  node: NodeArgs,
  services: string[],
  { crontabs, pids } = EVERYWHERE,
): string {
  const role = node.role === 'agent' ? 'agent' : 'controller';
  const { work, programs } = pathsOf(node);
  // Searching for a process, or killing it, is not starting it.
  const searches = `s/(p?grep|pkill|pidof)( +-[^ ]+)* +("[^"]*"|'[^']*'|[^ ]+)//g`;
  const starts = `${startScriptOf(role)}|${role}\\.sh +(re)?start|-mode +"?(${role}|[$])`;
  const names = services.map((name) => name.replace(/\.service$/, '').replace(/[^\w@:-]/g, '.')).join('|');
  const byService = `(systemctl|supervisorctl).* (re)?start .*(${names})|service +(${names}) +(re)?start`;
  return `words() { tr -s ' \\t;&|()<>="'"'" '\\n'; }
scripts() {
  t=$(cat); printf '%s\\n' "$t"
  set -f; dirs=$(printf '%s\\n' "$t" | words | grep '^/' | while read -r w; do [ -d "$w" ] && echo "$w"; done)
  printf '%s\\n' "$t" | words | grep -E '/|\\.sh$' | sort -u | head -n 100 | while read -r w; do
    for f in "$w" $(for d in $dirs; do echo "$d/$w"; done); do
      case $f in *.log|*.out|*.nohup|*.cfg) continue;; /*) ;; *) continue;; esac
      [ -f "$f" ] && grep -Iq . "$f" 2>/dev/null && { echo "$f"; head -c 65536 "$f" | grep -v '^[[:space:]]*#'; break; }
    done
  done
}
inside() {
  words | grep '^/' | sort -u | while read -r w; do readlink -m "$w"; done | while read -r w; do
    for d in ${quoteAll([node.dir, work, programs])}; do case $w/ in "$d"/*) echo yes;; esac; done
  done | grep -q yes
}
{ grep -Hns '' ${crontabs}; [ "$(id -u)" = 0 ] || crontab -l 2>/dev/null | grep -n '' | sed 's/^/crontab -l:/'
${loops(pids)}; } |
grep -E '^[^:]*:[0-9]+:[[:space:]]*([0-9*]|@(loop|hourly|daily|midnight|weekly|monthly))' | grep -v run-parts | while IFS=: read -r file line job; do
  text=$(printf '%s\\n' "$job" | scripts | scripts | sed -E ${quote(searches)})
  if { printf '%s\\n' "$text" | grep -qE -e ${quote(starts)} && printf '%s\\n' "$text" | inside; }${names ? ` || printf '%s\\n' "$text" | grep -qE ${quote(byService)}` : ''}; then
    printf 'CRON\\t%s\\t%s\\t%s\\n' "$file" "$line" "$(printf '%s\\n' "$job" | awk '{print /^ *@/ ? $1 : $1 " " $2 " " $3 " " $4 " " $5}')"
  fi
done; true`;
}

/** Reads the output of `watchdogsCommand`. */
export function parseWatchdogs(output: string): Watchdog[] {
  return [...output.matchAll(/^CRON\t(.*)\t(\d+)\t(.*)$/gm)].map(([, file = '', line, schedule = '']) => ({
    file,
    line: Number(line),
    schedule,
    ...(schedule === '@loop' && { pid: Number(line) }),
  }));
}

/** A job that runs at one fixed time of day is unlikely to coincide with a run. */
const isRare = (schedule: string) => /^(\d+ \d+ |@(?!hourly|loop))/.test(schedule);

/** Returns a blocker if a cron job or a script would start the node while Deck has it stopped. Pure. */
export function watchdogFindings(node: NodeArgs, watchdogs: Watchdog[]): Finding[] {
  const frequent = watchdogs.filter(({ schedule }) => !isRare(schedule));
  const shown = frequent.length > 0 ? frequent : watchdogs;
  if (shown.length === 0) return [];
  const text = {
    en: `A cron job or watchdog script on ${node.address} starts ${node.alias}. The job or script could start the node while Deck needs it to stay stopped.`,
    zh: `${node.address} 上的 cron 任务或守护脚本会启动 ${node.alias}，可能在 Deck 停止该节点期间将其拉起。`,
    ...about(node),
    seen: shown
      .map(({ file, line, schedule, pid }) => (pid ? `${file} (pid ${pid})` : `${file}:${line}: ${schedule}`))
      .join('\n'),
    remedy: {
      en: 'Comment out the cron line, or stop the watchdog script, until the operation has finished.',
      zh: '请先注释掉该 cron 任务或结束该脚本，待操作完成后再恢复。',
    },
  };
  return [
    frequent.length > 0
      ? finding.error('LAUNCH-WATCHDOG', text)
      : finding.warning('LAUNCH-CRON', { ...text, accept: 'read' }),
  ];
}
