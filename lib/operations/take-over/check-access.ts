import { quote } from '@/lib/core/commands/quote';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { isLoopback } from '@/lib/core/lint/addresses';
import { UnixUser } from '@/lib/inventory/hosts/credential-schemas';
import { allMembers, type FoundCluster, type HostAt, type Member, type SeenHost } from './clusters';
import { ownDirectory } from './paths';
import type { TakeOverFinding } from './repairs';

/** A node as the configuration addresses it, and the inventory host that it is on. */
interface Addressed {
  host: HostAt;
  site: { host: string; port: number; alias: string };
}

const aliasesOf = (nodes: Addressed[]) => nodes.map(({ site }) => site.alias).join(', ');
const portsOf = (nodes: Addressed[]) => nodes.slice(0, 5).map(({ site }) => site.port);

const subjectOf = ([first, ...more]: Addressed[]) =>
  first && { host: first.site.host, ...(more.length === 0 && { alias: first.site.alias }) };

function perHost<T extends Addressed>(
  nodes: T[],
  check: (host: T['host'], nodes: T[]) => TakeOverFinding[],
): TakeOverFinding[] {
  const groups = [...groupBy(nodes, ({ host }) => host.id).values()];
  return groups.flatMap((own) => (own[0] ? check(own[0].host, own) : []));
}

/** Returns the remedy and the repair for a host on which Deck must work as another user. */
export function loginRemedy(
  { id, canBecome }: SeenHost,
  user: string,
): Pick<TakeOverFinding, 'remedy' | 'repair'> {
  if (canBecome && UnixUser.safeParse(user).success)
    return {
      remedy: {
        en: `Enter ${user} in the SSH credential’s “DolphinDB user” field. Deck will then log in as the SSH user and switch to ${user} to run commands.`,
        zh: `当前登录用户可以切换为 ${user}，请将凭据的“DolphinDB 运行用户”设为 ${user}。`,
        targets: ['field workAs'],
      },
      repair: { kind: 'work-as', hosts: [{ id }], user },
    };
  return {
    remedy: {
      en: `Use a credential that logs in as ${user}. Alternatively, use a credential with sudo rights and enter ${user} in its “DolphinDB user” field.`,
      zh: `请改用 ${user} 登录，或使用具有 sudo 权限的凭据并将“DolphinDB 运行用户”设为 ${user}。`,
      targets: ['field workAs'],
    },
    repair: { kind: 'login', hosts: [{ id }] },
  };
}

function wrongUser(host: SeenHost, members: Member[]): TakeOverFinding[] {
  const [user = '', ...others] = new Set(members.map(({ started }) => started.user));
  if (others.length > 0)
    return [
      finding.error('TAKE-USER', {
        en: 'The nodes on this host run under different Linux accounts. Deck requires all nodes on a host to run under the same account.',
        zh: '该主机上的节点以不同的 Linux 用户运行，而 Deck 要求同一主机上的所有节点以同一用户运行。',
        ...subjectOf(members),
        seen: `${host.name}: ${members.map(({ site, started }) => `${site.alias} (${started.user})`).join(', ')}`,
        remedy: {
          en: 'Restart the nodes as the user who owns their files, then scan again.',
          zh: '请以文件属主的身份重启这些节点，然后重新扫描。',
        },
      }),
    ];
  if (user === host.user) return [];
  const item = finding.error('TAKE-USER', {
    en: `The nodes run as the Linux user ${user}, but Deck runs commands on their host as the user ${host.user}.`,
    zh: `节点以 Linux 用户 ${user} 运行，而 Deck 在该主机上以用户 ${host.user} 执行命令。`,
    ...subjectOf(members),
    seen: `${host.name}: ${aliasesOf(members)}`,
  });
  return [{ ...item, ...loginRemedy(host, user) }];
}

function wrongAddress(host: HostAt, nodes: Addressed[]): TakeOverFinding[] {
  const [address = '', ...others] = new Set(nodes.map(({ site }) => site.host));
  if (others.length > 0)
    return [
      finding.error('TAKE-ADDRESS', {
        en: 'The nodes on one host are configured with different host addresses. Deck needs all nodes on a host to use the same address.',
        zh: '同一主机上的节点配置了不同的主机地址，而 Deck 要求它们使用同一地址。',
        ...subjectOf(nodes),
        seen: `${host.name}: ${nodes.map(({ site }) => `${site.alias} (${site.host})`).join(', ')}`,
        remedy: {
          en: 'Use the same address for all nodes of a host, restart the nodes whose address you changed, then scan again.',
          zh: '请为同一主机的所有节点配置相同的地址，重启有改动的节点后重新扫描。',
        },
      }),
    ];
  if (address === host.address) return [];
  const about = {
    ...subjectOf(nodes),
    seen: `${host.name} → ${address} (${aliasesOf(nodes)})`,
  };
  const item = isLoopback(address)
    ? finding.error('TAKE-LOOPBACK', {
        en: `The nodes use the address ${address}, which cannot be reached from other machines.`,
        zh: `节点的地址为 ${address}，仅其所在主机可以访问。`,
        ...about,
        remedy: {
          en: `Enter ${address} in the host’s “Address for nodes” field. Deck will then reach the nodes through its SSH connection to that host.`,
          zh: `请将该主机的“节点地址”设为 ${address}，Deck 将经 SSH 访问这些节点。`,
          targets: ['field nodeAddress'],
        },
      })
    : finding.error('TAKE-ADDRESS', {
        en: 'The cluster’s configuration identifies its hosts by names or addresses that do not match those on Deck’s Hosts page.',
        zh: '集群配置中的主机名或地址与 Deck 主机列表中的不一致。',
        ...about,
        remedy: {
          en: 'In each host’s “Address for nodes” field, enter the host name or IP address used in the cluster’s configuration. The machine that runs Deck does not need to be able to resolve that name. Editing this field does not change the cluster or the host’s SSH address.',
          zh: '请在各主机的“节点地址”中填写集群配置所用的主机名或地址，即使 Deck 所在机器无法解析该主机名也可以填写。这不会改动集群，也不会改变主机的 SSH 地址。',
          targets: ['field nodeAddress'],
        },
      });
  return [
    {
      ...item,
      repair: { kind: 'node-address', hosts: [{ id: host.id, address, ports: portsOf(nodes) }] },
    },
  ];
}

function unreachable({ id, closedPorts = {} }: SeenHost, members: Member[]): TakeOverFinding[] {
  if (!members.every(({ site }) => closedPorts[site.port])) return [];
  const item = finding.error('TAKE-UNREACHABLE', {
    en: 'The nodes are running, but Deck cannot connect to their ports.',
    zh: '节点正在运行，但 Deck 无法连接其端口。',
    ...subjectOf(members),
    seen: members.map(({ site }) => `${site.host}:${site.port}: ${closedPorts[site.port]}`).join('\n'),
    remedy: {
      en: 'Make sure that the machine that runs Deck can resolve the nodes’ host names and reach their ports. Alternatively, an administrator can have Deck connect to the nodes at each host’s SSH address, or through an SSH tunnel.',
      zh: '请确保 Deck 所在机器能解析节点的主机名并访问节点端口。也可由管理员将 Deck 改为通过主机的 SSH 地址或 SSH 转发连接节点。',
    },
  });
  return [{ ...item, repair: { kind: 'route', hosts: [{ id, ports: portsOf(members) }] } }];
}

/**
 * Deck writes its record, backups and new binaries to these directories. If Deck has the wrong user, that is
 * reported as the cause.
 */
function closedDirectories({ installations }: FoundCluster): TakeOverFinding[] {
  return installations.flatMap(({ host, at, members }) => {
    const dir = ownDirectory(at);
    if (at.apart || !host.closed.includes(dir) || wrongUser(host, members).length > 0) return [];
    const fix = `${at.own ? `mkdir -p ${quote(dir)} && ` : ''}chown ${host.user} ${quote(dir)} && chmod u+w ${quote(dir)}`;
    return finding.error('TAKE-CLOSED', {
      en: `User ${host.user} cannot write to ${dir}, where Deck keeps its own files and backups.`,
      zh: `用户 ${host.user} 对 ${dir} 没有写权限，而 Deck 需在此保存记录和备份。`,
      host: host.address,
      seen: host.name,
      remedy: {
        en: `Run this command as root, then scan again: ${fix}`,
        zh: `请以 root 执行以下命令后重新扫描：${fix}`,
      },
    });
  });
}

/** Checks that Deck has the right user, address and route for each host. `named` has inventory hosts by the names that the servers resolve to them. Pure. */
export function checkAccess(cluster: FoundCluster, named: Record<string, HostAt> = {}): TakeOverFinding[] {
  const members = allMembers(cluster);
  const resolved = cluster.spec.nodes.flatMap((site) => {
    const host = Object.hasOwn(named, site.host) && named[site.host];
    return host ? [{ host, site }] : [];
  });
  return [
    ...perHost(members, wrongUser),
    ...perHost<Addressed>([...members, ...resolved], wrongAddress),
    ...perHost(members, unreachable),
    ...closedDirectories(cluster),
  ];
}
