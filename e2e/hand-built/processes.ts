import { onHost } from '../support/hosts';
import type { SceneNode } from './scene';

/** A node's process as /proc shows it, read without using Deck's code. */
export interface ProcessFacts {
  host: string;
  pid: number;
  /** Differs after every restart. */
  instance: string;
  user: string;
  command: string;
  environment: string[];
  limits: string[];
  umask: string;
  /** The allowed CPUs, the nice value and oom_score_adj. */
  scheduling: string;
}

export type Processes = Record<string, ProcessFacts>;

/** Variables that a shell or systemd sets for each single start. */
const PER_START = /^(_|PWD|OLDPWD|SHLVL|INVOCATION_ID|JOURNAL_STREAM|SYSTEMD_EXEC_PID|TRIGGER_\w+)=/;

const scan = (unrelated = '') => `
listening=$(ss -Hltnp)
for e in $(find /proc/[0-9]*/exe -maxdepth 0 \\( -lname '*/server/dolphindb*' -o -lname '${unrelated}' \\) 2>/dev/null); do
  p=\${e%/exe}; pid=\${p#/proc/}
  port=$(echo "$listening" | awk -v p="pid=$pid," 'index($0, p) { sub(/.*:/, "", $4); print $4; exit }')
  status=$(awk '/^(Umask|Cpus_allowed_list):/ { printf "%s ", $2 }' $p/status)
  echo "$pid $port $(stat -c %U $p) $status$(cut -d' ' -f19,22 $p/stat) $(cat $p/oom_score_adj)" \\
    "$(base64 -w0 $p/cmdline) $(base64 -w0 $p/limits) $(base64 -w0 $p/environ)"
done`;

const decode = (base64 = ''): string => Buffer.from(base64, 'base64').toString();

/**
 * Returns the DolphinDB processes of these hosts, and those of the executable `unrelated`. The key of a process that
 * listens on the port of one of `nodes` is that node's alias. The key of any other is its host and process id.
 */
export async function processesOn(
  hosts: string[],
  nodes: SceneNode[],
  unrelated?: string,
): Promise<Processes> {
  const found: Processes = {};
  for (const host of hosts)
    for (const line of (await onHost(host, scan(unrelated))).split('\n').filter(Boolean)) {
      const [pid, port, user = '', umask = '', cpus, nice, started, oom, cmdline, limits, environ] =
        line.split(' ');
      const node = nodes.find((each) => each.host === host && each.port === Number(port));
      found[node?.alias ?? `${host} ${pid}`] = {
        host,
        pid: Number(pid),
        instance: `${host} ${pid} ${started}`,
        user,
        umask,
        command: decode(cmdline).replaceAll('\0', ' ').trim(),
        scheduling: `CPUs ${cpus}, nice ${nice}, oom_score_adj ${oom}`,
        environment: decode(environ)
          .split('\0')
          .filter((each) => each && !PER_START.test(each))
          .sort(),
        limits: decode(limits).trim().replace(/ +/g, ' ').split(/ ?\n/),
      };
    }
  return found;
}
