import { posix as path } from 'node:path';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { seatOf } from '@/lib/core/topology/roles';
import { membersOf, type NamedInstallation } from './clusters';
import type { Started } from './installations';

/** Returns the controllers and agents that run from an installation besides the cluster's one controller and one agent. */
export function intrudersOf({ host, at, members }: NamedInstallation): Started[] {
  const own = ['controller', 'agent'].flatMap(
    (role) => members.find(({ started }) => seatOf(started) === role)?.started ?? [],
  );
  const identified = new Set(membersOf([host]).map(({ started }) => started));
  const isSecond = (each: Started): boolean => at.started.some((it) => it !== each && it.role === each.role);
  const isForeign = (each: Started): boolean =>
    !at.apart && identified.has(each) && own.every(({ home }) => home !== each.home);
  return at.started.filter((each) => !own.includes(each) && (isSecond(each) || isForeign(each)));
}

/** A controller and an agent with the same home can share one copy of the binaries. */
function groupsOf(intruders: Started[]): Started[][] {
  const groups: Started[][] = [];
  for (const each of intruders.toSorted((a, b) => b.role.localeCompare(a.role))) {
    const group = groups.find((all) =>
      all.every(({ role, home }) => role !== each.role && home === each.home),
    );
    if (group) group.push(each);
    else groups.push([each]);
  }
  return groups;
}

/** The nodes keep their working directory and options, so their data and config files stay where they are. */
function separation({ host, at }: NamedInstallation, intruders: Started[]): Record<'copy' | 'start', string> {
  const { programs } = at;
  const workOf = ({ pid }: Started): string =>
    host.processes.find((each) => each.pid === pid)?.cwd ?? at.work;
  const dataDirs = at.started.flatMap((each) => [workOf(each), each.home, path.dirname(each.log ?? '/')]);
  const inside = [...new Set(dataDirs.filter((dir) => dir.startsWith(`${programs}/`)))];
  const excluded = inside
    .filter((dir) => !inside.some((above) => dir.startsWith(`${above}/`)))
    .map((dir) => `--exclude=./${path.relative(programs, dir)}`);
  const copies = groupsOf(intruders).map((group) => ({ group, dir: `${programs}-${group[0]?.pid}` }));
  const copy = copies.map(
    ({ dir }) => shell`mkdir ${dir} && tar -C ${programs} ${excluded} -cf - . | tar -C ${dir} -xpf -`,
  );
  const start = copies.flatMap(({ group, dir }) =>
    group.map(
      (each) =>
        shell`cd ${workOf(each)} && LD_LIBRARY_PATH=${dir} nohup ${`${dir}/dolphindb`} ${each.args.slice(1)} >> ${each.role}.nohup 2>&1 &`,
    ),
  );
  return { copy: copy.join('\n'), start: start.join('\n') };
}

function remedyFor(installation: NamedInstallation, intruders: Started[], names: string[]): Text {
  const { host, at } = installation;
  if (at.containerized)
    return {
      en: `Move ${names.join(', ')} to a Docker Compose project with its own directory, then scan again.`,
      zh: `请将 ${names.join('、')} 移到使用独立目录的 Docker Compose 项目中，然后重新扫描。`,
    };
  const { copy, start } = separation(installation, intruders);
  const user = intruders[0]?.user;
  return {
    en: `Give ${names.join(', ')} a separate copy of the binaries on ${host.name}. Stopping them only for the take-over is not enough, because an upgrade would replace their binaries.\n1. As root, copy the binaries:\n${copy}\n2. Stop ${names.join(', ')}, after stopping the data and compute nodes that they started on this host.\n3. As ${user}, start them from the copy. Make the same change in the scripts or units that start them:\n${start}\n4. Start their data and compute nodes, then scan again.`,
    zh: `请在 ${host.name} 上为 ${names.join('、')} 单独复制一份程序文件。仅在接管期间停止它们是不够的，因为升级会替换它们的程序文件。\n1. 以 root 身份复制程序文件：\n${copy}\n2. 先停止它们在该主机上启动的数据节点和计算节点，再停止 ${names.join('、')}。\n3. 以 ${user} 身份从副本启动它们，并对其启动脚本或 systemd 服务做相同修改：\n${start}\n4. 启动它们的数据节点和计算节点，然后重新扫描。`,
  };
}

/** Reports an installation whose binaries also run other controllers or agents. Pure. */
export function sharedBinaries(installation: NamedInstallation): Finding[] {
  const { host, at, members } = installation;
  const intruders = intrudersOf(installation);
  if (intruders.length === 0) return [];
  const known = membersOf([host]);
  const nameOf = (each: Started): string =>
    known.find(({ started }) => started === each)?.site.alias ?? `PID ${each.pid}`;
  const names = intruders.map(nameOf);
  const own = at.started.filter((each) => !intruders.includes(each)).map(nameOf);
  return [
    finding.error('TAKE-SHARED', {
      en: `The binaries in ${at.programs} run ${own.join(', ')}, but also ${names.join(', ')}. Deck allows one cluster per installation directory, with at most one controller and one agent.`,
      zh: `${at.programs} 中的程序文件除运行 ${own.join('、')} 外，还运行着 ${names.join('、')}。Deck 要求每个安装目录只属于一个集群，且最多运行一个控制节点和一个代理节点。`,
      host: members[0]?.site.host ?? host.address,
      seen: at.started
        .map(
          (each) =>
            `${host.name}: ${nameOf(each)} (${each.role}), PID ${each.pid}, ${each.config ?? each.home}`,
        )
        .join('\n'),
      remedy: remedyFor(installation, intruders, names),
    }),
  ];
}
