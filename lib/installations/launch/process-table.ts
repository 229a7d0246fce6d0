import { isServer, listProcesses, parseProcesses } from '@/lib/commands/processes';

/** A systemd service, of the system or of the user with this uid. */
export interface UnitName {
  unit: string;
  uid?: number;
}

/** One process on a host, with its position in the process tree and its systemd unit. */
export interface TableRow {
  pid: number;
  parent: number;
  group: number;
  name: string;
  /** Only for processes whose command line mentions DolphinDB. */
  args?: string[];
  /** The `-mode` of a DolphinDB server. */
  mode?: string;
  alias?: string;
  /** Absent in a login session or another scope. */
  service?: UnitName;
}

/** Returns a command that lists all processes of a host. */
export function tableCommand(): string {
  return [
    listProcesses(),
    `cat /proc/[0-9]*/stat 2>/dev/null | LC_ALL=C sed -n 's/^\\([0-9]*\\) (\\(.*\\)) [^Z] \\([0-9]*\\) \\([0-9]*\\) .*/PROC \\1 \\3 \\4 \\2/p'`,
    `grep -HsE '^(0:|[0-9]+:name=systemd):.*\\.service' /proc/[0-9]*/cgroup`,
  ].join('\n');
}

/** Returns the service that a cgroup path belongs to. */
function serviceIn(cgroup: string): UnitName | undefined {
  const unit = cgroup.split('/').findLast((part) => /\.(service|scope)$/.test(part));
  if (!unit?.endsWith('.service')) return undefined;
  const uid = /\/user@(\d+)\.service\//.exec(cgroup)?.[1];
  return { unit, ...(uid && { uid: Number(uid) }) };
}

/** Reads the output of `tableCommand`. */
export function parseTable(output: string): TableRow[] {
  const known = new Map(parseProcesses(output).map((process) => [process.pid, process]));
  const cgroups = output.matchAll(/^\/proc\/(\d+)\/cgroup:\d+:[^:]*:(.*)$/gm);
  const services = new Map([...cgroups].map(([, pid, path = '']) => [Number(pid), serviceIn(path)]));
  return [...output.matchAll(/^PROC (\d+) (\d+) (\d+) (.*)$/gm)].map(([, id, parent, group, name = '']) => {
    const pid = Number(id);
    const [process, service] = [known.get(pid), services.get(pid)];
    const alias = process?.localSite?.split(':')[2];
    return {
      ...{ pid, parent: Number(parent), group: Number(group), name },
      ...(process && { args: process.args }),
      ...(process && isServer(process) && { mode: process.mode ?? 'single', ...(alias && { alias }) }),
      ...(service && { service }),
    };
  });
}

/** Returns the parent of a process, its parent and so on, without process 1. */
export function ancestorsOf(table: TableRow[], pid: number): TableRow[] {
  const byPid = new Map(table.map((row) => [row.pid, row]));
  const found: TableRow[] = [];
  let next = byPid.get(byPid.get(pid)?.parent ?? 0);
  for (; next && next.pid !== 1 && !found.includes(next); next = byPid.get(next.parent)) found.push(next);
  return found;
}

/** Returns the processes in the cgroup of a unit. */
export const membersOf = (table: TableRow[], { unit, uid }: UnitName): TableRow[] =>
  table.filter(({ service }) => service?.unit === unit && service.uid === uid);

/** True for a data or compute node. */
export const isWorkerRow = ({ mode }: TableRow): boolean => mode === 'datanode' || mode === 'computenode';

const HELPERS =
  /^((ba|da|z|k|c|tc)?sh|su|sudo|runuser|nohup|sleep|tee|cat|tail|logger|rotatelogs|\(sd-pam\))$|\.sh$|^rc\.local$/;

/** True for a shell, or for a program that start scripts commonly run beside a server. */
export const isHelper = ({ name }: Pick<TableRow, 'name'>): boolean => HELPERS.test(name);
