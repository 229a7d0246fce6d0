import type { NodeArgs } from '@/lib/cluster/records/node';
import { AppError } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import type { Trace } from './trace-command';
import { limits } from './types';

type Node = Pick<NodeArgs, 'alias' | 'address'>;

export const noProcess = ({ alias, address }: Node): AppError =>
  new AppError('STACK-NO-PROCESS', {
    en: `${alias} has no process on ${address}, or it has just exited.`,
    zh: `${alias} 在 ${address} 上没有进程，或进程刚刚退出。`,
    remedy: {
      en: 'Collect a support bundle instead. It includes the logs of stopped nodes.',
      zh: '请改为收集诊断包，其中包含已停止节点的日志。',
    },
  });

export const alreadyTraced = ({ alias }: Node): AppError =>
  new AppError('STACK-BUSY', {
    en: `A debugger is already attached to ${alias}.`,
    zh: `已有调试器附加到 ${alias}。`,
    remedy: {
      en: 'Wait for the other stack trace to finish, or quit the debugger on the host.',
      zh: '请等待另一次堆栈采集结束，或在主机上退出调试器。',
    },
  });

/** Returns why a trace is unusable, if it is. Its text must already be redacted. */
export function traceError(
  node: Node,
  pid: number,
  { result, tool, hasFrames, text }: Trace,
): AppError | undefined {
  const { alias, address } = node;
  const seen = text.trim().slice(-1000);
  if (result === 'gone') return noProcess(node);
  if (result === 'traced') return alreadyTraced(node);
  if (result === 'held')
    return new AppError('STACK-NOT-RESUMED', {
      en: `Deck could not confirm that ${alias} resumed after the stack trace.`,
      zh: `Deck 无法确认 ${alias} 在采集堆栈后已恢复运行。`,
      remedy: {
        en: `On ${address}, read TracerPid in /proc/${pid}/status. If it is not 0, end that process. Then run: kill -CONT ${pid}`,
        zh: `请在 ${address} 上查看 /proc/${pid}/status 中的 TracerPid，若不为 0 则结束该进程，然后执行：kill -CONT ${pid}`,
      },
    });
  if (result === 'no-tool')
    return new AppError('STACK-NO-TOOL', {
      en: `${address} has no tool for stack traces. Deck needs gdb, eu-stack, gstack or pstack, and the timeout command.`,
      zh: `${address} 上没有采集堆栈的工具。Deck 需要 gdb、eu-stack、gstack 或 pstack 之一，以及 timeout 命令。`,
      remedy: {
        en: 'On the host, run “yum install elfutils gdb” or “apt-get install elfutils gdb” as root, then try again. The node needs no restart.',
        zh: '请在主机上以 root 执行“yum install elfutils gdb”或“apt-get install elfutils gdb”后重试，无需重启节点。',
      },
    });
  if (hasFrames) return undefined;
  if (result === 'late')
    return new AppError('STACK-TIMEOUT', {
      en: `${tool} printed no stack of ${alias} within ${limits.traceSeconds} seconds. Deck ended it and released the node.`,
      zh: `${tool} 未能在 ${limits.traceSeconds} 秒内输出 ${alias} 的堆栈。Deck 已将其结束并释放该节点。`,
      seen,
      remedy: {
        en: `The node may be waiting for a disk. On ${address}, run as root: cat /proc/${pid}/task/*/stack`,
        zh: `节点可能正在等待磁盘。请在 ${address} 上以 root 执行：cat /proc/${pid}/task/*/stack`,
      },
    });
  if (mentionsError(text, 'denied', 'not-permitted') || /ptrace/i.test(text))
    return new AppError('STACK-DENIED', {
      en: `${address} does not allow Deck to attach to ${alias} (ptrace).`,
      zh: `${address} 不允许 Deck 附加到 ${alias}（ptrace）。`,
      seen,
      remedy: {
        en: 'Give the host a credential with sudo on the Hosts page. If it has one, ask the host’s administrator to check kernel.yama.ptrace_scope and SELinux’s deny_ptrace.',
        zh: '请在“主机”页为该主机配置可使用 sudo 的凭据。如已配置，请主机管理员检查 kernel.yama.ptrace_scope 和 SELinux 的 deny_ptrace。',
        targets: ['page hosts'],
      },
    });
  return new AppError('STACK-FAILED', {
    en: `${tool} printed no stack of ${alias}.`,
    zh: `${tool} 未输出 ${alias} 的堆栈。`,
    seen,
    remedy: {
      en: 'Install a current gdb or elfutils on the host, then try again.',
      zh: '请在主机上安装较新的 gdb 或 elfutils 后重试。',
    },
  });
}
