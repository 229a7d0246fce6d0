import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import type { ClockSample } from './clock';
import { clockAdvice } from './clock-advice';
import type { PortState } from './listener';
import type { Reached } from './reach-commands';

/** One attempt to reach a planned port from another host. */
export interface Reach {
  from: string;
  to: string;
  port: number;
  result: Reached['result'];
  /** Whether Deck's temporary listener or another process had the port. */
  behind: PortState;
  seen: string;
}

const MAX_SKEW_MS = 1000;

const BETWEEN_NODES: Text = {
  en: 'The nodes of a cluster connect to each other over these ports.',
  zh: '集群节点之间通过这些端口通信。',
};

/** If a host lacks its address for nodes and cannot be reached there, reports that as the cause, instead of a firewall for each port. */
export function withLikelyCause(findings: Finding[]): Finding[] {
  const wrongAddress = ({ why, host }: Finding): Finding | undefined =>
    why === BETWEEN_NODES
      ? findings.find((each) => each.rule === 'H-NET-04' && each.host === host)
      : undefined;
  return findings.flatMap((each): Finding[] => {
    if (wrongAddress(each)) return [];
    const blocked = findings.filter((other) => wrongAddress(other) === each);
    if (blocked.length === 0) return [each];
    const message = {
      en: `${each.message.en} The other hosts cannot reach its node ports at ${each.host}.`,
      zh: `${each.message.zh}其他主机无法通过 ${each.host} 访问其节点端口。`,
    };
    return [{ ...each, severity: 'error', message, seen: blocked.map(({ seen }) => seen).join('; ') }];
  });
}

/** Returns the findings of the checks between hosts: V-NET-10 for clocks, V-NET-09 for names and ports. */
export function connectivityFindings(
  clocks: Record<string, ClockSample>,
  reaches: Reach[],
  firewalls: Record<string, string[]>,
): Finding[] {
  return [
    ...skew(clocks),
    ...unresolvedNames(reaches),
    ...blockedPorts(reaches, firewalls),
    ...untested(reaches),
  ];
}

function* skew(clocks: Record<string, ClockSample>): Iterable<Finding> {
  const sorted = Object.entries(clocks).sort(([, a], [, b]) => a.offsetMs - b.offsetMs);
  const first = sorted[0];
  const last = sorted.at(-1);
  if (!first || !last) return;
  const apartMs = last[1].offsetMs - first[1].offsetMs;
  if (apartMs - first[1].uncertaintyMs - last[1].uncertaintyMs <= MAX_SKEW_MS) return;
  const seconds = (apartMs / 1000).toFixed(1);
  yield {
    ...clockAdvice,
    host: last[0],
    message: {
      en: `The clocks of ${first[0]} and ${last[0]} are ${seconds} s apart.`,
      zh: `${first[0]} 与 ${last[0]} 的时钟相差 ${seconds} 秒。`,
    },
    seen: sorted
      .map(([address, { offsetMs }]) => `${address} ${offsetMs >= 0 ? '+' : ''}${offsetMs} ms`)
      .join(', '),
  };
}

function blockedPorts(reaches: Reach[], firewalls: Record<string, string[]>): Finding[] {
  const blocked = reaches.filter(({ result }) => result === 'refused' || result === 'filtered');
  const groups = groupBy(blocked, ({ to, port, result }) => `${to} ${port} ${result}`);
  return [...groups.values()].map((group) => blockedPort(group[0], group, firewalls[group[0].to] ?? []));
}

function blockedPort({ to, port, result, behind }: Reach, group: Reach[], seenFirewalls: string[]): Finding {
  const from = group.map((one) => one.from);
  const canFix = seenFirewalls.some((name) => name === 'firewalld' || name === 'ufw');
  const cause = causeOf(to, seenFirewalls, result === 'refused' && behind === 'taken');
  const what =
    result === 'filtered' ? { en: 'no response', zh: '没有响应' } : { en: 'refused', zh: '连接被拒绝' };
  return finding.error('V-NET-09', {
    en: `Port ${port} on host ${to} cannot be reached from ${from.join(', ')} (${what.en}), although a process is listening on it. The likely cause is that ${cause.en}.`,
    zh: `${to} 的端口 ${port} 已有进程监听，但从 ${from.join('、')} 无法访问（${what.zh}）。可能的原因：${cause.zh}。`,
    host: to,
    seen: [...new Set(group.map((one) => `${one.from}: ${one.seen}`))].join('; '),
    why: BETWEEN_NODES,
    remedy: {
      en: 'Open the port between all hosts of the cluster.',
      zh: '请在集群的所有主机之间放行该端口。',
    },
    ...(canFix ? { fix: 'open-port' } : {}),
  });
}

function causeOf(to: string, firewalls: string[], ownedByOther: boolean): Text {
  const names = firewalls.join(', ');
  if (names)
    return {
      en: `the firewall (${names}) on ${to} blocks the port`,
      zh: `被 ${to} 的防火墙（${names}）拦截`,
    };
  if (ownedByOther)
    return {
      en: `the process that uses the port listens on another IP address of the host, not on ${to}`,
      zh: '占用该端口的进程只监听了该主机的其他 IP 地址',
    };
  return { en: 'a firewall between the hosts blocks the port', zh: '被主机之间的防火墙拦截' };
}

function unresolvedNames(reaches: Reach[]): Finding[] {
  const groups = groupBy(
    reaches.filter(({ result }) => result === 'unresolved'),
    ({ from }) => from,
  );
  return [...groups].map(([from, group]) => {
    const names = [...new Set(group.map(({ to }) => to))];
    return finding.error('V-NET-09', {
      en: `Host ${from} cannot resolve the ${names.length > 1 ? 'names' : 'name'} ${names.join(', ')}.`,
      zh: `主机 ${from} 无法解析主机名 ${names.join('、')}。`,
      host: from,
      seen: [...new Set(group.map(({ to, seen }) => `${to}: ${seen}`))].join('; '),
      why: {
        en: 'The nodes of a cluster connect to each other by these names.',
        zh: '集群节点之间通过这些主机名互相连接。',
      },
      remedy: {
        en: `Add each name with its IPv4 address to DNS or to /etc/hosts on ${from}. Check it there with “getent hosts ${names[0]}”.`,
        zh: `请将各主机名及其 IPv4 地址加入 DNS 或 ${from} 的 /etc/hosts，并在该主机上用“getent hosts ${names[0]}”确认。`,
      },
    });
  });
}

function untested(reaches: Reach[]): Finding[] {
  const groups = groupBy(
    reaches.filter(({ result }) => result === 'unknown'),
    ({ to }) => to,
  );
  return [...groups].map(([to, group]) => {
    const ports = [...new Set(group.map(({ port }) => port))].join(', ');
    const denied = group.some(({ behind }) => behind === 'denied');
    return finding.warning('H-NET-01', {
      en: `Deck could not test whether these ports of ${to} are reachable: ${ports}.`,
      zh: `无法测试 ${to} 的端口 ${ports} 是否可达。`,
      host: to,
      seen: denied
        ? 'the SSH user is not allowed to listen on these ports'
        : [...new Set(group.map((one) => `${one.from}: ${one.seen}`))].join('; '),
      why: {
        en: 'Without the port test, you will find out about a blocked port only when the nodes start.',
        zh: '若端口被拦截，要到启动节点时才能发现。',
      },
      remedy: denied
        ? { en: 'Choose ports above 1023.', zh: '请选择大于 1023 的端口。' }
        : {
            en: 'Install python3 or perl on the hosts, or check the firewall rules yourself.',
            zh: '请在主机上安装 python3 或 perl，或自行确认防火墙设置。',
          },
    });
  });
}
