import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { switchFailure } from '@/lib/protocols/ssh/sudo-errors';
import { CLOCK_LIMIT_MS, clockAdvice } from './clock-advice';
import type { HostFacts } from './facts-schema';
import { MIN_PROCESSES } from './fix-commands';
import { checkLogout, checkSharedMemory } from './logout';
import type { PlannedUse } from './planned-use';

const GB = 1024 ** 3;
/** The limit that DolphinDB recommends. */
export const MIN_OPEN_FILES = 102_400;
const MAX_CLOCK_OFFSET_MS = 1000;
const MIN_MEMORY_BYTES = 4 * GB;

/** Checks architecture, kernel, memory, limits, clock and root access. */
export function checkSystem(facts: HostFacts, plan: PlannedUse): Finding[] {
  return [
    ...checkArchitecture(facts, plan),
    ...checkKernel(facts),
    ...checkMemory(facts),
    // For containers, the engine sets these limits, and nodes do not run in Deck's session.
    ...(plan.containers
      ? []
      : [
          ...checkOpenFiles(facts),
          ...checkProcesses(facts),
          ...checkLogout(facts),
          ...checkSharedMemory(facts),
        ]),
    ...checkClock(facts, plan),
    ...checkRights(facts),
  ];
}

const isArm = (arch: string) => /^(aarch64|arm64)$/.test(arch);

function* checkArchitecture({ arch }: HostFacts, plan: PlannedUse): Iterable<Finding> {
  const known = arch === 'x86_64' || isArm(arch);
  const fits = !plan.arch || plan.arch === arch || (isArm(plan.arch) && isArm(arch));
  if (known && fits) return;
  yield finding.error(known ? 'V-UPG-08' : 'H-ARC-01', {
    ...(known
      ? {
          en: `The package is for ${plan.arch}, but the host is ${arch}.`,
          zh: `安装包适用于 ${plan.arch}，而主机架构为 ${arch}。`,
        }
      : { en: `DolphinDB has no package for ${arch}.`, zh: `DolphinDB 没有适用于 ${arch} 的安装包。` }),
    seen: arch,
    why: { en: 'DolphinDB would not start.', zh: '服务器程序将无法启动。' },
    remedy: {
      en: 'Choose the package for this host’s architecture, or choose another host.',
      zh: '请选择与该架构匹配的安装包，或更换主机。',
    },
  });
}

function* checkKernel({ kernel, arch }: HostFacts): Iterable<Finding> {
  const least = isArm(arch) ? [3, 10, 0] : [2, 6, 19];
  const parts = kernel
    .split(/[.-]/)
    .slice(0, 3)
    .map((part) => Number.parseInt(part, 10) || 0);
  const order = least.map((want, i) => (parts[i] ?? 0) - want).find((difference) => difference !== 0) ?? 0;
  if (order >= 0) return;
  yield finding.error('H-KRN-01', {
    en: `The kernel is older than ${least.join('.')}.`,
    zh: `内核版本低于 ${least.join('.')}。`,
    seen: kernel,
    why: { en: 'DolphinDB does not support this kernel.', zh: 'DolphinDB 不支持该内核。' },
    remedy: { en: 'Upgrade the operating system.', zh: '请升级操作系统。' },
  });
}

function* checkMemory({ memory }: HostFacts): Iterable<Finding> {
  if (memory.totalBytes > 0 && memory.totalBytes < MIN_MEMORY_BYTES) {
    yield finding.warning('H-MEM-01', {
      en: 'The host has less than 4 GB of memory.',
      zh: '主机内存不足 4 GB。',
      seen: `${(memory.totalBytes / GB).toFixed(1)} GB`,
      why: {
        en: 'All nodes on the host share its memory. With less than 4 GB, queries and caches would soon use all of it.',
        zh: '该主机上的所有节点共用内存，不足 4 GB 时很快会被查询和缓存耗尽。',
      },
      remedy: {
        en: 'Add memory, or put fewer nodes on this host and lower maxMemSize.',
        zh: '请增加内存，或减少该主机上的节点并调低 maxMemSize。',
      },
    });
  }
  if (memory.swapBytes > 0) {
    yield finding.info('H-SWP-01', {
      en: 'Swap is on.',
      zh: '已启用交换分区（swap）。',
      seen: `${(memory.swapBytes / GB).toFixed(1)} GB`,
      why: {
        en: 'A node that is swapped out responds slowly, and it may be treated as offline.',
        zh: '节点的内存被换出到 swap 后，响应会变慢，可能被判为离线。',
      },
      remedy: {
        en: 'Turn swap off on production hosts: run swapoff -a and remove the swap entry from /etc/fstab.',
        zh: '生产集群的主机建议关闭 swap（swapoff -a，并修改 /etc/fstab）。',
      },
    });
  }
}

function* checkOpenFiles({ openFiles, user, root }: HostFacts): Iterable<Finding> {
  if (openFiles.soft === null || openFiles.soft >= MIN_OPEN_FILES) return;
  yield finding.warning('V-RES-12', {
    en: `The open files limit of user ${user.name} is ${openFiles.soft}. At least ${MIN_OPEN_FILES} is recommended.`,
    zh: `用户 ${user.name} 最多可同时打开 ${openFiles.soft} 个文件，建议不少于 ${MIN_OPEN_FILES}。`,
    seen: `soft ${openFiles.soft}, hard ${openFiles.hard ?? 'unlimited'}`,
    why: {
      en: 'Partitions and connections use file descriptors. Nodes inherit the open files limit from the process that starts them.',
      zh: '分区和连接都会占用文件句柄。节点的最大打开文件数继承自启动它的进程。',
    },
    remedy: {
      en: 'Raise this user’s open files limit (nofile) in /etc/security/limits.d. Deck can do this when it deploys with root access. Nodes that run as services have their own limit.',
      zh: '请在 /etc/security/limits.d 中提高该用户的 nofile。有 root 权限时，Deck 可在部署时完成此设置。以系统服务运行的节点不受此限制。',
    },
    ...(root === 'yes' && user.uid !== 0 ? { fix: 'raise-nofile' } : {}),
  });
}

/** The kernel does not apply this limit to root. */
function* checkProcesses({ processes, user, root }: HostFacts): Iterable<Finding> {
  if (!processes || processes.soft === null || processes.soft >= MIN_PROCESSES || user.uid === 0) return;
  yield finding.warning('H-LIM-01', {
    en: `User ${user.name} may run only ${processes.soft} processes and threads. At least ${MIN_PROCESSES} is recommended.`,
    zh: `用户 ${user.name} 最多只能运行 ${processes.soft} 个进程和线程，建议不少于 ${MIN_PROCESSES}。`,
    seen: `soft ${processes.soft}, hard ${processes.hard ?? 'unlimited'}`,
    why: {
      en: 'The threads of all this user’s nodes count towards the limit. A node that reaches it reports error S00013.',
      zh: '该用户所有节点的线程都计入此限制。达到上限时，节点会报 S00013 错误。',
    },
    remedy: {
      en: 'Raise this user’s process limit (nproc) in /etc/security/limits.d. Deck can do this when it deploys with root access. Nodes that run as services have their own limit.',
      zh: '请在 /etc/security/limits.d 中提高该用户的 nproc。有 root 权限时，Deck 可在部署时完成此设置。以系统服务运行的节点不受此限制。',
    },
    ...(root === 'yes' ? { fix: 'raise-nproc' } : {}),
  });
}

function* checkClock({ clock }: HostFacts, { installDir }: PlannedUse): Iterable<Finding> {
  if (Math.abs(clock.offsetMs) - clock.uncertaintyMs > MAX_CLOCK_OFFSET_MS) {
    const seconds = (clock.offsetMs / 1000).toFixed(1);
    yield {
      ...clockAdvice,
      ...(installDir && Math.abs(clock.offsetMs) > CLOCK_LIMIT_MS && { severity: 'error' as const }),
      message: {
        en: `The host’s clock differs from Deck’s by ${seconds} s.`,
        zh: `主机时钟与 Deck 相差 ${seconds} 秒。`,
      },
      seen: `${clock.offsetMs} ms ± ${clock.uncertaintyMs} ms`,
    };
  }
  if (clock.synchronised === false) {
    yield finding.info('H-CLK-01', {
      en: 'The host reports that its clock is not synchronised.',
      zh: '主机报告其时钟未同步。',
      seen: 'NTPSynchronized=no',
      why: {
        en: 'This host’s clock will drift from the clocks of the other hosts.',
        zh: '时钟会逐渐与其他主机产生偏差。',
      },
      remedy: { en: 'Set up chrony or NTP.', zh: '请配置 chrony 或 NTP。' },
    });
  }
}

function* checkRights({ root, refusal, user, login }: HostFacts): Iterable<Finding> {
  if (root === 'yes') return;
  yield {
    rule: 'H-SUD-01',
    severity: root === 'wrong-password' || refusal ? 'warning' : 'info',
    ...(refusal ? { seen: refusal } : {}),
    why: {
      en: 'Without root access, Deck may be unable to see which processes use the ports. It may also miss some firewall rules and resource limits, and it cannot apply fixes that need root.',
      zh: '没有 root 权限时，Deck 可能看不到占用端口的进程，也可能漏掉部分防火墙规则和资源限制，并且无法执行需要 root 权限的修复。',
    },
    ...rightsAdvice(root, refusal, login ?? user.name),
  };
}

function rightsAdvice(
  root: HostFacts['root'],
  refusal: string | undefined,
  user: string,
): Pick<Finding, 'message' | 'remedy'> {
  if (root === 'wrong-password')
    return {
      message: {
        en: `sudo rejected the stored password of ${user}.`,
        zh: `sudo 拒绝了为 ${user} 保存的密码。`,
      },
      remedy: { en: 'Correct the sudo password in the credential.', zh: '请更正凭据中的 sudo 密码。' },
    };
  if (refusal) {
    const { en, zh, remedy } = switchFailure(user, 'root', refusal);
    return {
      message: { en: `${user} has no root access: ${en}`, zh: `用户 ${user} 无法以 root 身份操作：${zh}` },
      remedy,
    };
  }
  return {
    message: { en: `${user} has no root access.`, zh: `用户 ${user} 无法以 root 身份操作。` },
    remedy: {
      en: 'If the installation directory and this user’s resource limits (ulimit) are already set up, no action is needed. If they are not, use an SSH credential that has sudo access, with sudo’s own password if it needs one.',
      zh: '若安装目录和该用户的资源限制（ulimit）已配置好，则无需处理；否则请使用具有 sudo 权限的凭据；若 sudo 需要单独的密码，请一并填写。',
      targets: ['field sudo'],
    },
  };
}
