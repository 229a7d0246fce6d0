import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';

/** A node, or a host whose nodes have yet to start, with its UTC offset or the reason why that is unknown. */
export interface NodeZone {
  alias: string;
  offset: string | undefined;
  why?: string;
}

/** Returns commands that take on the zone of a process: its TZ variable, or else the setting of its host or container. They run `unread` if its environment cannot be read. */
export function adoptZone(pid: number, inContainer: boolean, unread: string): string {
  const usual = inContainer ? `export TZ=:/proc/${pid}/root/etc/localtime` : 'unset TZ';
  const environ = `/proc/${pid}/environ`;
  const adopt = `_n='\n'; z=$_n$z; case $z in *"$_n"TZ=*) z=\${z#*"$_n"TZ=}; export TZ="\${z%%"$_n"*}";; esac`;
  return `z=$(tr '\\0' '\\n' <${environ}) || ${unread}; ${usual}; ${adopt}`;
}

/** Returns a command that prints the UTC offset of a process. */
export function offsetCommand(pid: number, inContainer = false): string {
  return `(${adoptZone(pid, inContainer, 'exit 0')}; printf 'offset\\t%s\\t%s\\n' ${pid} "$(date +%:z)") 2>/dev/null`;
}

/** Reads the output of `offsetCommand`s: offsets such as `+08:00` by process id. */
export function parseOffsets(output: string): Record<string, string> {
  return Object.fromEntries(
    [...output.matchAll(/^offset\t(\d+)\t([+-]\d\d:\d\d)$/gm)].map(([, pid, offset]) => [pid, offset]),
  );
}

/** Returns a warning if the nodes are in different time zones. Pure. */
export function timeZoneFindings(nodes: NodeZone[]): Finding[] {
  const zones = groupBy(
    nodes.filter(({ offset }) => offset),
    ({ offset }) => offset,
  );
  if (zones.size < 2) return [];
  return [
    finding.warning('LAUNCH-TIME-ZONE', {
      en: 'The listed nodes or hosts are in different time zones, so now() and scheduled jobs differ between the nodes.',
      zh: '所列节点或主机的时区不一致，now() 的结果和定时作业的执行时间会因节点而异。',
      seen: [...zones]
        .map(([offset, all]) => `UTC${offset}: ${all.map(({ alias }) => alias).join(', ')}`)
        .join('\n'),
      remedy: {
        en: 'Give all hosts the same time zone, with “timedatectl set-timezone”, and restart any nodes that already run there. Or set the same TZ environment variable for every controller and agent, and restart them with their start scripts or systemd units. Then restart the data and compute nodes, which inherit TZ from their agent.',
        zh: '请用“timedatectl set-timezone”将所有主机设为同一时区，并重启其上已在运行的节点。也可为所有控制节点和代理节点设置相同的 TZ 环境变量，并用各自的启动脚本或 systemd 服务重启。然后重启数据节点和计算节点，它们会继承代理节点的时区。',
      },
    }),
  ];
}

/** Returns a note on the nodes that were left out of the comparison. Pure. */
export function unreadZoneFindings(nodes: NodeZone[]): Finding[] {
  const unread = nodes.filter(({ offset }) => !offset);
  if (unread.length === 0 || nodes.length < 2) return [];
  return [
    finding.info('LAUNCH-TIME-ZONE-UNCHECKED', {
      en: 'Deck could not tell whether the listed nodes run in the same time zone as the others.',
      zh: 'Deck 无法确定所列节点的时区是否与其他节点一致。',
      seen: unread
        .map(({ alias, why = 'cannot read the environment of its process' }) => `${alias}: ${why}`)
        .join('\n'),
      remedy: {
        en: 'Run now() on each node, and compare the results.',
        zh: '请在各节点上执行 now() 并比较结果。',
      },
    }),
  ];
}
