import { type HandMade, highAvailability } from '@/e2e/support/by-hand';
import { removeByHand } from '@/e2e/support/typing';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { addresses, everywhere } from './sandbox';

const DIR = '/home/DolphinDB';
export const DEMO = `${DIR}/server/clusterDemo`;
const SECRET = 'pa ss\'w"ord$HOME`id`';

/** Returns shell lines that write a file. */
export const file = (path: string, text: string): string => `cat > ${path} <<'END'\n${text.trim()}\nEND`;

/** Returns the command line of DolphinDB's start script. */
export const commandOf = (role: string): string =>
  `./../dolphindb -console 0 -mode ${role} -home data -script dolphindb.dos -config config/${role}.cfg -logFile log/${role}.log${role === 'controller' ? ' -nodesFile config/cluster.nodes -clusterConfig config/cluster.cfg' : ''}`;

/** Returns shell lines that install and start a unit. */
export const unit = (name: string, service: string, more = ''): string =>
  `${file(`/etc/systemd/system/${name}.service`, `[Unit]\n${more}\n[Service]\nUser=ddb\nEnvironment=TZ=Asia/Shanghai\n${service}\n[Install]\nWantedBy=multi-user.target`)}
systemctl daemon-reload; systemctl enable --now ${name}`;

/** An agent starts compute nodes as it does data nodes, so one is enough. */
const isKept = (text: string): boolean => !/computenode[23]/.test(text);

/** Returns the HA cluster of the tutorial, owned by `ddb`, with each host's controller and agent started by its own shell lines. */
export function launchedBy(lines: string[]): HandMade {
  const made = highAvailability(addresses.slice(0, 3), { user: 'ddb' });
  const starts = lines.map((each, at) => ({ host: addresses[at] ?? '', lines: each }));
  const installs = (made.rounds[0] ?? []).map((each) => ({
    ...each,
    lines: each.lines.split('\n').filter(isKept).join('\n'),
  }));
  return { ...made, rounds: [installs, starts], workers: made.workers.filter(isKept) };
}

/** One DolphinDB process as /proc shows it. */
export interface Seen {
  pid: string;
  unit: string;
  /** User, directory, command line, umask, limits, output files and sorted environment. */
  settings: string[];
}

const PER_START = /^(INVOCATION_ID|JOURNAL_STREAM|SYSTEMD_EXEC_PID)=/;

/** Returns the DolphinDB processes of a host by mode. */
export async function processesOn(host: number): Promise<Record<string, Seen>> {
  const script = `for p in $(find /proc/[0-9]*/exe -maxdepth 0 -lname '*/server/dolphindb*' 2>/dev/null); do p=\${p%/exe}
m=$(tr '\\0' ' ' <$p/cmdline | sed 's/.*-mode \\([a-z]*\\).*/\\1/'); echo "@@ $m \${p#/proc/} $(sed -n 's|^0::.*/||p' $p/cgroup)"
case $m in *node) ;; *) tr '\\0' ' ' <$p/cmdline; echo;; esac
grep -E '^(Uid|Gid|Umask)' $p/status; readlink $p/cwd $p/fd/1 $p/fd/2 | grep ^/; cat $p/limits; sort -z $p/environ | tr '\\0\\n' '\\n~' | cat -v; done`;
  const parts = (await onHost(host, script)).split(/^@@ /m).filter(Boolean);
  return Object.fromEntries(
    parts.map((part) => {
      const [head = '', ...lines] = part.trim().split('\n');
      const [mode, pid, name] = head.split(' ');
      return [mode, { pid, unit: name, settings: lines.filter((line) => !PER_START.test(line)) }];
    }),
  );
}

export const snapshot = () => Promise.all([0, 1, 2].map(processesOn));
export type Snapshot = Awaited<ReturnType<typeof snapshot>>;
export const only = <K extends 'pid' | 'unit' | 'settings'>(all: Snapshot, key: K, modes?: string[]) =>
  all.map((host) => (modes ?? Object.keys(host).sort()).map((mode) => host[mode]?.[key]));
export const WORKERS = ['datanode', 'computenode'];
export const show = (host: number, name: string, property: string) =>
  onHost(host, `systemctl show --value -p ${property} ${name}`);

const units =
  'rc-local ddbcontroller ddbagent ddb-all supervisor ddbagent-home-DolphinDB ddbcontroller-home-DolphinDB';

/** Removes the cluster and its launchers from all hosts. */
export async function clear(): Promise<void> {
  await everywhere(
    `for u in ${units}; do systemctl kill -s KILL $u; systemctl disable --now $u; done 2>/dev/null
rm -rf /etc/systemd/system/ddb* /etc/systemd/system/rc-local.service /run/systemd/system/ddb* /etc/rc.local /etc/cron.d/ddb /etc/supervisor/conf.d/ddb.conf; systemctl reset-failed`,
  );
  await removeByHand(addresses, [launchedBy([])]);
}

const wrapper = `cd ${DEMO}
export TZ=Asia/Shanghai ODBCINI=/etc/odbc.ini LD_LIBRARY_PATH=/opt/oracle:${DEMO}/.. EMPTY= GBK=$(printf '\\271\\311\\306\\261\\nx')
export DB_PASSWORD='${SECRET.replaceAll("'", "'\\''")}'
umask 027; ulimit -S -c 4096; ulimit -n 15000
for role in controller agent; do
  [ $role = agent ] && c='${commandOf('agent')}' || c='${commandOf('controller')}'
  env my.setting=1 nohup $c -maxMemSize 4 >> log/$role.out 2> log/$role.err &
done`;

/** Shell lines that start a controller and an agent from rc.local, through a wrapper with its own settings. */
export const rcLocal = `${file(`${DEMO}/wrapper.sh`, wrapper)}
${file('/etc/rc.local', `#!/bin/sh\nsetpriv --reuid=ddb --regid=ddb --init-groups bash ${DEMO}/wrapper.sh`)}
chmod +x /etc/rc.local; systemctl daemon-reload; systemctl start rc-local`;
