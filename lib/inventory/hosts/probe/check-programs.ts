import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostFacts } from './facts-schema';
import { isOwn, type PlannedUse } from './planned-use';

/** Deck's commands and DolphinDB's scripts need these tools. */
const NEEDED = ['setsid', 'awk', 'df', 'base64', 'sha256sum', 'find'];
const INSTALLERS = ['apt-get', 'dnf', 'yum', 'zypper'];

/** Checks tools, other DolphinDB processes, ports in use, firewalls and SELinux. */
export function checkPrograms(facts: HostFacts, plan: PlannedUse): Finding[] {
  return [
    ...checkTools(facts, plan),
    ...checkRunning(facts, plan),
    ...checkPorts(facts, plan),
    ...checkFirewalls(facts, plan),
    ...checkSelinux(facts),
  ];
}

function* checkTools({ tools, root }: HostFacts, { containers, installDir }: PlannedUse): Iterable<Finding> {
  const missing = NEEDED.filter((tool) => !tools.includes(tool));
  if (missing.length > 0) {
    yield finding.error('H-TLS-01', {
      en: `Required tools are missing: ${missing.join(', ')}.`,
      zh: `缺少必需的工具：${missing.join('、')}。`,
      seen: missing.join(', '),
      why: {
        en: 'Deck needs these tools to start and inspect nodes.',
        zh: 'Deck 需要用它们启动和检查节点。',
      },
      remedy: {
        en: 'Install util-linux, coreutils, findutils and awk.',
        zh: '请安装 util-linux、coreutils、findutils 和 awk。',
      },
    });
  }
  const canFix = root === 'yes' && INSTALLERS.some((tool) => tools.includes(tool));
  if (!tools.includes('tar')) {
    yield finding.error('H-TLS-04', {
      en: 'tar is not installed.',
      zh: '未安装 tar。',
      why: {
        en: 'Deck needs tar to back up, upgrade and move nodes.',
        zh: '备份、升级和节点迁移都需要 tar。',
      },
      remedy: { en: 'Install tar.', zh: '请安装 tar。' },
      ...(canFix && { fix: 'install-tar' }),
    });
  }
  if (containers) return;
  if (!tools.includes('unzip')) {
    yield finding[installDir ? 'error' : 'warning']('H-TLS-02', {
      en: 'unzip is not installed.',
      zh: '未安装 unzip。',
      why: {
        en: 'The DolphinDB package is a zip file that must be unpacked on the host. DolphinDB’s upgrade script also needs unzip.',
        zh: '安装包为 zip 文件，官方升级脚本也依赖 unzip。',
      },
      remedy: { en: 'Install unzip.', zh: '请安装 unzip。' },
      ...(canFix ? { fix: 'install-unzip' } : {}),
    });
  }
  if (!tools.includes('wget') && !tools.includes('curl')) {
    yield finding.info('H-TLS-03', {
      en: 'Neither wget nor curl is installed.',
      zh: '未安装 wget 或 curl。',
      why: { en: 'The host cannot download a package itself.', zh: '主机无法自行下载安装包。' },
      remedy: {
        en: 'Let Deck upload the package to the host, or install wget.',
        zh: '请由 Deck 分发安装包，或安装 wget。',
      },
    });
  }
}

/** The processes that run from the installation directory. */
function runningThere({ dolphindb, directories }: HostFacts, { installDir }: PlannedUse) {
  const real = directories.find(({ path }) => path === installDir)?.realPath ?? installDir;
  return dolphindb.filter((process) => installDir && process.installDir === real);
}

function* checkRunning(facts: HostFacts, plan: PlannedUse): Iterable<Finding> {
  const { dolphindb } = facts;
  const { installDir } = plan;
  if (dolphindb.length === 0) return;
  const mine = runningThere(facts, plan);
  const others = dolphindb.filter((process) => !mine.includes(process));
  if (mine.length > 0 && !isOwn(facts, plan)) {
    yield finding.error('H-PRC-01', {
      en: `DolphinDB is running from ${installDir}.`,
      zh: `${installDir} 中的 DolphinDB 正在运行。`,
      seen: mine.map(describe).join('; '),
      why: {
        en: 'Deploying to this directory would damage the existing installation.',
        zh: '部署到该目录会破坏其中已安装的 DolphinDB。',
      },
      remedy: {
        en: 'To manage the existing cluster, use Clusters → Take over a running cluster. For a new cluster, choose another directory.',
        zh: '如需管理该集群，请使用“集群 → 接管运行中的集群”；如需新建集群，请选择其他目录。',
        targets: ['page take-over'],
      },
    });
  }
  if (others.length > 0) {
    yield finding.info('H-PRC-02', {
      en: 'DolphinDB is already running on this host.',
      zh: '该主机上已有 DolphinDB 进程在运行。',
      seen: others.map(describe).join('; '),
      why: {
        en: 'If you add nodes to this host, they will share its memory, disks and ports with these processes. Deck does not stop nodes with DolphinDB’s stopAllNode.sh script, because the script would also stop these processes.',
        zh: '如果在该主机上新增节点，它们会与这些进程争用内存、磁盘和端口。官方的 stopAllNode.sh 会将这些进程一并停止，因此 Deck 不用该脚本停止节点。',
      },
      remedy: {
        en: 'If you add nodes to this host, take the running processes into account when you choose memory limits and ports.',
        zh: '如需在该主机上新增节点，规划内存上限和端口时请将这些进程考虑在内。',
      },
    });
  }
}

function describe({ pid, user, mode, localSite, exe, cwd }: HostFacts['dolphindb'][number]): string {
  return [`pid ${pid}`, user, mode, localSite, exe || cwd].filter(Boolean).join(' ');
}

function* checkPorts(facts: HostFacts, plan: PlannedUse): Iterable<Finding> {
  const own = new Set(isOwn(facts, plan) ? runningThere(facts, plan).map(({ pid }) => pid) : []);
  for (const port of plan.ports ?? []) {
    const taken = facts.listening.find((one) => one.port === port);
    if (!taken || plan.ownPorts?.includes(port) || (taken.pid !== undefined && own.has(taken.pid))) continue;
    const owner = taken.process ? `${taken.process} (pid ${taken.pid})` : undefined;
    yield finding.error('H-PRT-01', {
      ...(owner
        ? { en: `Port ${port} is in use by ${owner}.`, zh: `端口 ${port} 已被 ${owner} 占用。` }
        : {
            en: `Port ${port} is in use. Deck cannot see which process uses it.`,
            zh: `端口 ${port} 已被占用，Deck 无法查看占用者。`,
          }),
      seen: `${taken.address}:${port}${owner ? ` ${owner}` : ''}`,
      why: {
        en: 'The node would fail to start with “address already in use” (bind error 98).',
        zh: '节点会因端口绑定错误 98 而退出。',
      },
      remedy: {
        en: 'Choose another port, or stop the process that uses this port.',
        zh: '请更换端口，或停止占用该端口的进程。',
      },
    });
  }
}

function* checkFirewalls({ firewalls, root }: HostFacts, { ports = [] }: PlannedUse): Iterable<Finding> {
  if (firewalls.length === 0) return;
  const canFix =
    root === 'yes' && ports.length > 0 && firewalls.some((name) => name === 'firewalld' || name === 'ufw');
  yield finding.info('H-FWL-01', {
    en: `A firewall is active: ${firewalls.join(', ')}.`,
    zh: `防火墙已启用：${firewalls.join('、')}。`,
    seen: firewalls.join(', '),
    why: {
      en: 'Every node port must be open to all hosts of the cluster and to clients. With lanCluster=1, open the ports for both TCP and UDP. Deck’s connectivity check between hosts shows which ports are blocked.',
      zh: '每个节点端口都必须对集群的所有主机和客户端放行；lanCluster=1 时须同时放行 TCP 和 UDP。Deck 的主机间连通性检查会显示被拦截的端口。',
    },
    remedy: { en: 'Open the node ports.', zh: '请放行节点端口。' },
    ...(canFix ? { fix: 'open-port' } : {}),
  });
}

function* checkSelinux({ selinux }: HostFacts): Iterable<Finding> {
  if (selinux !== 'enforcing') return;
  yield finding.info('H-SEL-01', {
    en: 'SELinux is enforcing.',
    zh: 'SELinux 处于强制模式（enforcing）。',
    seen: 'enforcing',
    why: {
      en: 'SELinux can prevent services from running binaries in non-standard directories.',
      zh: 'SELinux 可能阻止系统服务运行非标准目录中的程序。',
    },
    remedy: {
      en: 'If a service does not start, first check the host’s audit log for SELinux denials.',
      zh: '若服务无法启动，请先查看主机的审计日志中是否有 SELinux 的拒绝记录。',
    },
  });
}
