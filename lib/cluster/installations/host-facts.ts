import type { NodeArgs } from '@/lib/cluster/records/node';
import { nearestExisting } from '@/lib/core/commands/directories';
import { freeKilobytes, parseFreeBytesOrZero } from '@/lib/core/commands/disk-space';
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { HostContext } from '@/lib/runs/action';
import { describeOwner, type PortOwner } from './process/port-scan';
import { briefly, querying } from './remote';
import { openNode } from './sessions/open-node';

const ASK_MS = 3000;

export interface QuickFacts {
  missingTools: string[];
  machine: string;
  /** Host clock minus Deck's clock, in ms, to within half the round trip. */
  clockOffsetMs: number;
  /** Free bytes on the file system that holds or will hold the directory. */
  freeBytes: number;
}

/** Prints one fact per line, for `dir` or its nearest existing parent. */
function factsCommand(dir: string, tools: string[]): string {
  return [
    'echo "MACHINE $(uname -m)"',
    ...tools.map((tool) => `command -v ${quote(tool)} >/dev/null 2>&1 || echo "MISSING ${tool}"`),
    nearestExisting(quote(dir), 'directory'),
    `echo "FREE $(${freeKilobytes('"$d"')})"`,
  ].join('\n');
}

function valuesOf(output: string, word: string): string[] {
  return output
    .split('\n')
    .flatMap((line) => (line.startsWith(`${word} `) ? [line.slice(word.length + 1).trim()] : []));
}

/** Gathers the few facts that a deployment depends on, as the login user. */
export async function quickFacts(ctx: HostContext, dir: string, tools: string[]): Promise<QuickFacts> {
  // The first command warms up the connection, so the second has a short round trip and an accurate clock reading.
  const { stdout } = await ctx.conn.exec(factsCommand(dir, tools), querying(ctx, 'gather facts'));
  const before = Date.now();
  const clock = await ctx.conn.exec('date +%s.%N', briefly(ctx, 'read the clock'));
  const middle = (before + Date.now()) / 2;
  return {
    missingTools: valuesOf(stdout, 'MISSING'),
    machine: valuesOf(stdout, 'MACHINE')[0] ?? '',
    clockOffsetMs: Math.round(Number.parseFloat(clock.stdout) * 1000 - middle),
    freeBytes: parseFreeBytesOrZero(valuesOf(stdout, 'FREE')[0]),
  };
}

/** Returns the error for tools that the steps need and the host does not have. */
export function toolsMissing(address: string, tools: string[]): AppError {
  const list = tools.join(', ');
  return new AppError('DEPLOY-TOOL-MISSING', {
    en: `These tools are missing on ${address}: ${list}.`,
    zh: `${address} 缺少工具：${list}。`,
    seen: list,
    remedy: {
      en: 'Install the missing tools with the host’s package manager.',
      zh: '请用主机的软件包管理器安装。',
    },
  });
}

/** Returns the error for a package built for another processor. */
export function wrongArchitecture(address: string, machine: string, wanted: string): AppError {
  return new AppError('DEPLOY-ARCHITECTURE', {
    en: `${address} has the ${machine} architecture, but the package is for ${wanted}.`,
    zh: `${address} 的架构为 ${machine}，而安装包适用于 ${wanted}。`,
    seen: machine,
    remedy: {
      en: 'Choose the package for the host’s CPU architecture.',
      zh: '请选择与主机架构匹配的安装包。',
    },
  });
}

/** Returns the error for a disk with too little space for the package. */
export function spaceMissing(address: string, dir: string, freeBytes: number, needBytes: number): AppError {
  const mb = (bytes: number) => `${Math.ceil(bytes / 1e6)} MB`;
  return new AppError('DEPLOY-NO-SPACE', {
    en: `The disk that holds ${dir} on ${address} has only ${mb(freeBytes)} free. Deck needs ${mb(needBytes)} to upload and unpack the package.`,
    zh: `${address} 上 ${dir} 所在磁盘剩余 ${mb(freeBytes)}，传输并解压安装包需要 ${mb(needBytes)}。`,
    seen: `free ${freeBytes} bytes, needed ${needBytes} bytes`,
    remedy: {
      en: 'Free up disk space or choose a directory on another disk.',
      zh: '请清理磁盘，或将安装目录换到其他磁盘。',
    },
  });
}

/** Returns the error for a clock so wrong that logs, licences and elections cannot be trusted. */
export function clockWrong(address: string, offsetMs: number): AppError {
  const seconds = (offsetMs / 1000).toFixed(1);
  return new AppError('DEPLOY-CLOCK', {
    en: `The clock of ${address} differs from Deck's by ${seconds} s.`,
    zh: `${address} 的时钟与 Deck 相差 ${seconds} 秒。`,
    seen: `${seconds} s`,
    remedy: {
      en: 'Synchronise the clocks of all hosts and of Deck’s machine (chrony or NTP).',
      zh: '请同步所有主机和 Deck 所在机器的时钟（chrony 或 NTP）。',
    },
  });
}

/** Returns the DDB-OTHER-NODE error if a different node responds at this node's address. */
async function strangerAt(node: NodeArgs): Promise<AppError | undefined> {
  try {
    (await openNode(node, ASK_MS)).close();
  } catch (error) {
    if (isDdbError(error, 'DDB-OTHER-NODE')) return error;
  }
  return undefined;
}

/** Returns the error for a port in use. It names another cluster's node, so that no one kills it as a stray process. */
export async function portTaken(node: NodeArgs, owner: PortOwner): Promise<AppError> {
  const { address, alias, port } = node;
  const stranger = await strangerAt(node);
  return new AppError('DEPLOY-PORT-TAKEN', {
    en: `Port ${port} on ${address}, planned for ${alias}, is already in use. ${stranger?.text.en ?? ''}`.trim(),
    zh: `${address} 上为 ${alias} 规划的端口 ${port} 已被占用。${stranger?.text.zh ?? ''}`,
    seen: describeOwner(owner),
    remedy: stranger?.detail.remedy ?? {
      en: 'Stop the process that uses the port, or choose another port for the node.',
      zh: '请结束该进程，或为节点更换端口。',
    },
  });
}
