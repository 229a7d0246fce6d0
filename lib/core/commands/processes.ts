import path from 'node:path';

/** A process whose command line contains "dolphindb", as /proc shows it. */
export interface ServerProcess {
  pid: number;
  user: string;
  /** Start time in clock ticks since boot. Together with the pid it identifies the process. */
  startedAt: string;
  /** The host's boot id, and its process namespace, because hosts that are containers share a boot id. */
  boot?: string;
  /** Stopped by a signal or a debugger (states T and t of proc(5)). */
  halted?: true;
  /** Empty if this user may not see it. */
  exe: string;
  cwd: string;
  args: string[];
  /** controller, agent, datanode, computenode or single; from `-mode`. */
  mode?: string;
  /** `host:port:alias`, from `-localSite`; controllers and agents have it in their configuration file only. */
  localSite?: string;
  /** The directory that contains `server`, if known. */
  installDir?: string;
  /** It runs in a container, so its paths are container paths. */
  container?: true;
}

/** Clock ticks per second in /proc, on every processor that DolphinDB supports. */
export const TICKS = 100;

const READ_BOOT = '_b=; { read -r _b </proc/sys/kernel/random/boot_id; } 2>/dev/null';

/** Returns a command that prints the host's uptime and every process with "dolphindb" in its command line, including itself and its callers. It runs every second while nodes start, so it forks equally often for one process or a hundred. */
export function listProcesses(): string {
  return [
    // grep exits with 2 if a process ends during the scan. Anything higher must not look like an idle host.
    '_m=$(grep -als dolphindb /proc/[0-9]*/cmdline) || [ $? -le 2 ] || exit 1',
    's= l=; for f in $_m; do',
    '  [ -e "$f" ] || continue',
    `  p=\${f%/cmdline}; s="$s $f $p/stat" l="$l $p/cwd $p/exe $p/ns/pid"`,
    'done',
    `[ -z "$s" ] || LC_ALL=C grep -aHs '' $s /dev/null || [ $? -le 2 ] || exit 1`,
    '[ -z "$l" ] || LC_ALL=C ls -ld /proc/self/ns/pid $l 2>/dev/null',
    'read -r u _ </proc/uptime; echo "UPTIME $u"',
    `${READ_BOOT}; echo "BOOT-ID $_b"`,
  ].join('\n');
}

/** A line from `grep`, or one from `ls` with the owner. Link targets are not visible to every user. */
const SHOWN =
  /^(?:l\S+ +\d+ +(\S+) .*? )?\/proc\/(\d+|self)\/(cmdline|stat|cwd|exe|ns\/pid)(?::| -> |$)(.*)$/;

/** Parses the output of `listProcesses`, skipping other lines. */
export function parseProcesses(output: string): ServerProcess[] {
  const seen = new Map<string, Record<string, string>>();
  for (const line of output.split('\n')) {
    const [, user, pid, file, text] = SHOWN.exec(line) ?? [];
    if (!pid || !file || text === undefined) continue;
    const known = seen.get(pid) ?? {};
    // An argument with line breaks spans several lines.
    known[file] = known[file] === undefined ? text : `${known[file]} ${text}`;
    seen.set(pid, user ? { ...known, user } : known);
  }
  const here = seen.get('self')?.['ns/pid'];
  const boot = /^BOOT-ID ([\w-]*)$/m.exec(output)?.[1];
  return [...seen].flatMap(([pid, { cmdline = '', stat = '', user = '', ...links }]) => {
    const args = cmdline.replace(/\0$/, '').split('\0');
    const [state = '', ...numbers] = stat.slice(stat.lastIndexOf(') ') + 2).split(' ');
    // The process exited during the scan.
    if (!cmdline || numbers.length === 0) return [];
    const [exe = '', cwd = ''] = [links.exe, links.cwd].map((link) => link?.replace(/ \(deleted\)$/, ''));
    const found: ServerProcess = {
      pid: Number(pid),
      user,
      startedAt: numbers[18] ?? '',
      ...(boot !== undefined && { boot: `${boot} ${here}` }),
      exe,
      cwd,
      args,
      ...(/^t$/i.test(state) && { halted: true as const }),
      mode: valueAfter(args, '-mode'),
      localSite: valueAfter(args, '-localSite'),
      installDir: installDirOf(exe, cwd),
      ...(links['ns/pid'] && links['ns/pid'] !== here && { container: true as const }),
    };
    return [found];
  });
}

/** Excludes processes that only mention DolphinDB. All installations share one relative command line, so exe and cwd distinguish them. */
export const isServer = ({ exe, args: [first = ''] }: ServerProcess): boolean =>
  path.posix.basename(exe || first) === 'dolphindb';

/**
 * Returns the command that sends TERM to each process whose boot and start time are unchanged, so a reused pid is left alone.
 * A suspended process is continued, or it would never act on the signal. Exits with 1 if not permitted.
 */
export function terminateProcesses(processes: Pick<ServerProcess, 'pid' | 'startedAt' | 'boot'>[]): string {
  const unlessRebooted = (boot = ''): string => {
    const [id] = boot.split(' ');
    return id ? `[ "$_b" != ${id} ] || ` : '';
  };
  const lines = processes.map(
    ({ pid, startedAt, boot }) =>
      `s=; { read -r s </proc/${pid}/stat; } 2>/dev/null; set -- \${s##*) }; ${unlessRebooted(boot)}[ "\${20}" != ${Number(startedAt)} ] || { kill -s TERM ${pid} || [ ! -e /proc/${pid} ] || r=1; [ "$1" != T ] || kill -s CONT ${pid}; }`,
  );
  return ['r=0', READ_BOOT, ...lines, 'exit $r'].join('\n');
}

/** Returns the argument after a flag. */
export function valueAfter(args: string[], flag: string): string | undefined {
  const at = args.indexOf(flag);
  return at < 0 ? undefined : args[at + 1];
}

function installDirOf(exe: string, cwd: string): string | undefined {
  if (exe.endsWith('/server/dolphindb')) return path.posix.dirname(path.posix.dirname(exe)) || '/';
  const at = cwd.lastIndexOf('/server');
  return at > 0 && /^\/server(\/|$)/.test(cwd.slice(at)) ? cwd.slice(0, at) : undefined;
}
