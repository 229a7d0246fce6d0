import { describeDirectories } from '@/lib/core/commands/directories';
import { MOUNT_INODES, MOUNT_SIZES } from '@/lib/core/commands/disk-space';
import { listListening } from '@/lib/core/commands/ports';
import { listProcesses } from '@/lib/core/commands/processes';
import { CPU_LIMITS, eachCgroup } from './cores';
import { LOGOUT } from './logout';

/** The tools whose presence is recorded. */
export const TOOLS = [
  'unzip',
  'tar',
  'wget',
  'curl',
  'sha256sum',
  'openssl',
  'ss',
  'setsid',
  'sudo',
  'systemctl',
  'awk',
  'df',
  'find',
  'base64',
  'python3',
  'perl',
  'bash',
  'timeout',
  'apt-get',
  'yum',
  'dnf',
  'zypper',
  'firewall-cmd',
  'ufw',
] as const;

const MARK = '@@deck ';

const section = (name: string, command: string) => `echo '${MARK}${name}'\n${command}`;

/** Only root sees the rules of nft and iptables; a filter counts as active when it can drop or reject. */
export const FIREWALLS = [
  'command -v firewall-cmd >/dev/null 2>&1 && [ "$(firewall-cmd --state 2>/dev/null)" = running ] && echo firewalld',
  '{ [ "$(systemctl is-active firewalld 2>/dev/null)" = active ] && echo firewalld; } 2>/dev/null',
  'command -v ufw >/dev/null 2>&1 && LC_ALL=C ufw status 2>/dev/null | grep -q "^Status: active" && echo ufw',
  'grep -qs "^ENABLED=yes" /etc/ufw/ufw.conf && echo ufw',
  'command -v nft >/dev/null 2>&1 && nft list ruleset 2>/dev/null | grep -Eq "drop|reject" && echo nftables',
  'for _f in iptables iptables-legacy; do command -v $_f >/dev/null 2>&1 && $_f -S 2>/dev/null | grep -Eq "DROP|REJECT" && echo iptables; done',
  'true',
].join('\n');

/** What a container, slice or session may use of the host's memory, in bytes: the lowest limit of its control groups. */
const MEMORY_LIMIT = [
  `printf 'Limit: '; { ${eachCgroup('', 'cat "$_d/memory.max"')}`,
  eachCgroup('memory', 'cat "$_d/memory.limit_in_bytes"'),
  "} 2>/dev/null | grep -E '^[0-9]{1,18}$' | sort -n | head -n 1; echo",
].join('\n');

/** Over SSH, ordinary users often lack these directories, where ss, ip and getenforce are. */
export const WITH_SBIN = 'PATH=$PATH:/usr/sbin:/sbin';

const CLOCK = 'date +%s%N';

/** Returns one command that prints, in sections, everything an ordinary user can see. The clock is read first and last. */
export function userScript(directories: string[]): string {
  const parts = [
    WITH_SBIN,
    section('clock', CLOCK),
    section('host', 'uname -n; uname -r; uname -m; getconf _NPROCESSORS_ONLN'),
    section('machine', '[ -s /etc/machine-id ] && sha256sum /etc/machine-id 2>/dev/null'),
    section('cpus', CPU_LIMITS),
    section(
      'addresses',
      "{ ip -o addr show 2>/dev/null || hostname -I 2>/dev/null | tr ' ' '\\n'; } | sed 's/^/a /'",
    ),
    section(
      'os',
      'cat /etc/os-release 2>/dev/null || cat /etc/redhat-release /etc/system-release /etc/SuSE-release /etc/issue 2>/dev/null',
    ),
    section('memory', `cat /proc/meminfo; ${MEMORY_LIMIT}`),
    section('mounts', timed(MOUNT_SIZES)),
    section('inodes', timed(MOUNT_INODES)),
    section('limits', 'ulimit -S -n; ulimit -H -n'),
    section('threads', `awk '/^Max processes/{print $3; print $4}' /proc/self/limits 2>/dev/null`),
    section('logout', LOGOUT),
    section('user', 'id -un; id -u; printf "%s\\n" "$HOME"'),
    section('tools', `for _t in ${TOOLS.join(' ')}; do command -v "$_t" >/dev/null 2>&1 && echo "$_t"; done`),
    section('python', "python3 -c 'import sys;print(sys.version.split()[0])' 2>/dev/null"),
    section(
      'timezone',
      'date +%Z; timedatectl show -p NTPSynchronized --value 2>/dev/null || LC_ALL=C timedatectl 2>/dev/null | grep -i "synchronized:"',
    ),
    section('selinux', 'getenforce 2>/dev/null'),
    section('firewalls', FIREWALLS),
    section('listening', listListening()),
    section('processes', listProcesses()),
    section('directories', directories.length > 0 ? describeDirectories(directories) : ':'),
    section('clock', CLOCK),
    'exit 0',
  ];
  return parts.join('\n');
}

/** Returns the command that prints what only root sees: owners of all ports and processes, and packet filters. */
export function rootScript(): string {
  return [
    section('firewalls', FIREWALLS),
    section('listening', listListening()),
    section('processes', listProcesses()),
    'exit 0',
  ].join('\n');
}

/** A dead network file system makes `df` hang. */
function timed(command: string): string {
  return `if command -v timeout >/dev/null 2>&1; then LC_ALL=C timeout 5 ${command} 2>/dev/null; else LC_ALL=C ${command} 2>/dev/null; fi`;
}

/** Splits a script's output at the lines that start with `mark`. If a section appears twice, the first is used. */
export function sections(output: string, mark = MARK): Map<string, string> {
  const found = new Map<string, string>();
  for (const part of `\n${output}`.split(`\n${mark}`).slice(1)) {
    const end = part.indexOf('\n');
    const name = end < 0 ? part : part.slice(0, end);
    if (!found.has(name)) found.set(name, end < 0 ? '' : part.slice(end + 1));
  }
  return found;
}
